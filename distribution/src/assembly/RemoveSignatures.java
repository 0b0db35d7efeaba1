import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes the signatures from all jars under a directory. The JVM verifies each entry of a signed jar at every startup.
 * Verification takes 1 s for the largest jar, and nothing uses its result. The build runs this source file directly.
 */
final class RemoveSignatures {
    public static void main(String[] arguments) throws IOException {
        List<Path> jars;
        try (Stream<Path> files = Files.walk(Path.of(arguments[0]))) {
            jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
        for (Path jar : jars) {
            // Preserve the timestamp: the AOT cache checks it, and archives should be reproducible.
            FileTime time = Files.getLastModifiedTime(jar);
            try (FileSystem entries = FileSystems.newFileSystem(jar)) {
                remove(entries.getPath("META-INF"));
            }
            Files.setLastModifiedTime(jar, time);
        }
    }

    private static void remove(Path folder) throws IOException {
        List<Path> signatures = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "*.{SF,RSA,DSA,EC}")) {
                found.forEach(signatures::add);
            }
        }
        for (Path signature : signatures) {
            Files.delete(signature);
        }
        if (!signatures.isEmpty()) {
            shorten(folder.resolve("MANIFEST.MF"));
        }
    }

    /** Drops the per-entry digests, which follow the manifest's first empty line. */
    private static void shorten(Path manifest) throws IOException {
        FileTime time = Files.getLastModifiedTime(manifest);
        List<String> lines = Files.readAllLines(manifest);
        int end = lines.indexOf("");
        Files.write(manifest, lines.subList(0, end < 0 ? lines.size() : end + 1));
        Files.setLastModifiedTime(manifest, time);
    }
}
