import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.ModuleAttribute;
import java.lang.constant.ClassDesc;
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
 * Removes parts that only slow down startup from the jars under a directory. The build runs this source file directly.
 */
final class TrimJars {
    private static final String PROVIDER = "java.security.Provider";

    public static void main(String[] arguments) throws IOException {
        List<Path> jars;
        try (Stream<Path> files = Files.walk(Path.of(arguments[0]))) {
            jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
        for (Path jar : jars) {
            // Preserve the timestamp: the AOT cache checks it, and archives should be reproducible.
            FileTime time = Files.getLastModifiedTime(jar);
            try (FileSystem entries = FileSystems.newFileSystem(jar)) {
                removeSignatures(entries.getPath("META-INF"));
                if (jar.getFileName().toString().startsWith("bcprov-")) {
                    removeProviders(entries.getPath("META-INF"));
                } else if (jar.getFileName().toString().startsWith("zstd-jni-")) {
                    selectJni(entries.getPath("META-INF/versions"));
                }
            }
            Files.setLastModifiedTime(jar, time);
        }
    }

    /**
     * Removes zstd's classes for Java 22 and later, which leaves those that use JNI. The newer classes link all their
     * foreign functions during the first compression, and no AOT cache can hold the result.
     */
    private static void selectJni(Path versions) throws IOException {
        if (Files.isDirectory(versions)) {
            try (Stream<Path> files = Files.walk(versions)) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }

    /**
     * Stops Bouncy Castle from declaring security providers. The JDK would construct them while it searches for its
     * own, which loads about 500 classes. Code can still register them by class.
     */
    private static void removeProviders(Path folder) throws IOException {
        Files.deleteIfExists(folder.resolve("services/" + PROVIDER));
        Path descriptor = folder.resolve("versions/9/module-info.class");
        FileTime time = Files.getLastModifiedTime(descriptor);
        ClassFile format = ClassFile.of();
        Files.write(
                descriptor,
                format.transformClass(
                        format.parse(descriptor),
                        (out, part) -> out.with(part instanceof ModuleAttribute module ? withoutProviders(module) : part)));
        Files.setLastModifiedTime(descriptor, time);
    }

    private static ModuleAttribute withoutProviders(ModuleAttribute module) {
        return ModuleAttribute.of(
                module.moduleName(),
                module.moduleFlagsMask(),
                module.moduleVersion().orElse(null),
                module.requires(),
                module.exports(),
                module.opens(),
                module.uses(),
                module.provides().stream()
                        .filter(service -> !service.provides().matches(ClassDesc.of(PROVIDER)))
                        .toList());
    }

    /** Removes a jar's signatures. The JVM would verify each entry at every startup, and nothing uses the result. */
    private static void removeSignatures(Path folder) throws IOException {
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
