package dev.quoin.server.assemble;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Copies a jar's licences and notices to the distribution's licence directory. */
final class Licences {
    private static final Pattern TEXT = Pattern.compile(
            "(?i)(?!.*\\.class$)((META-INF/.*)?(LICEN[CS]E|NOTICE|COPYING|COPYRIGHT)[^/]*|(META-INF/)?(about[^/]*|licen[cs]es?/.*[^/]))");

    private Licences() {}

    static void of(Path jar, Path licences) throws IOException {
        String name = String.valueOf(jar.getFileName());
        Path dir = licences.resolve(name.substring(0, name.length() - ".jar".length()));
        try (ZipFile parts = new ZipFile(jar.toFile())) {
            List<? extends ZipEntry> texts = parts.stream()
                    .filter(entry -> TEXT.matcher(entry.getName()).matches())
                    .toList();
            Set<Path> written = new HashSet<>();
            for (ZipEntry text : texts) {
                Files.createDirectories(dir);
                Path target = dir.resolve(text.getName()
                        .replaceFirst("^(META-INF/)?(license/)?", "")
                        .replace('/', '-'));
                // A jar may have both LICENSE and META-INF/LICENSE.
                if (!written.add(target)) {
                    target = dir.resolve(written.size() + "-" + target.getFileName());
                }
                try (InputStream in = parts.getInputStream(text)) {
                    Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }
}
