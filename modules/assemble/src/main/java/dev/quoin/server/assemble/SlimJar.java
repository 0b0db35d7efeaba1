package dev.quoin.server.assemble;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Copies a jar, and leaves out its embedded native libraries if they are not needed. They are not needed if one of them
 * has been extracted to the directory {@code native} next to the jar. The copy then has no library for any platform.
 */
final class SlimJar {
    private static final Pattern LIBRARY = Pattern.compile(".*\\.(so|dll|jnilib|dylib)");
    private static final LocalDateTime TIME = LocalDateTime.of(2025, 1, 1, 0, 0);

    private SlimJar() {}

    /**
     * Copies the jar, without compression if {@code stored} is true. A third-party jar keeps its native libraries,
     * because it may not look for them elsewhere.
     */
    static void copy(Path jar, Path target, boolean stored, boolean bundled) throws IOException {
        Path extracted = jar.resolveSibling("native");
        try (ZipFile full = new ZipFile(jar.toFile())) {
            List<ZipEntry> entries = full.stream().map(ZipEntry.class::cast).toList();
            boolean slim = bundled && entries.stream().anyMatch(entry -> isExtracted(entry, extracted));
            boolean isStored = entries.stream().noneMatch(entry -> entry.getMethod() == ZipEntry.DEFLATED);
            if (!slim && (stored == isStored || !stored && !bundled)) {
                Files.copy(jar, target);
                return;
            }
            try (ZipOutputStream written =
                    new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(target)))) {
                for (ZipEntry entry : entries) {
                    if (!slim || !LIBRARY.matcher(entry.getName()).matches()) {
                        add(written, entry, full.getInputStream(entry), stored);
                    }
                }
            }
        }
    }

    /** Returns true if the entry is a native library that is in the directory, with or without its path in the jar. */
    private static boolean isExtracted(ZipEntry entry, Path directory) {
        String name = entry.getName();
        return LIBRARY.matcher(name).matches()
                && (Files.exists(directory.resolve(name))
                        || Files.exists(directory.resolve(name.substring(name.lastIndexOf('/') + 1))));
    }

    private static void add(ZipOutputStream jar, ZipEntry old, InputStream content, boolean stored) throws IOException {
        ZipEntry entry = new ZipEntry(old.getName());
        entry.setTimeLocal(TIME);
        if (stored) {
            entry.setMethod(ZipEntry.STORED);
            entry.setSize(old.getSize());
            entry.setCrc(old.getCrc());
        }
        jar.putNextEntry(entry);
        try (content) {
            content.transferTo(jar);
        }
        jar.closeEntry();
    }
}
