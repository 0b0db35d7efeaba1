package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import dev.quoin.server.config.TextFile;
import java.io.IOException;
import java.lang.module.FindException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Requires;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds a Java runtime that contains only the JDK modules that a distribution's jars need. */
final class RuntimeImage {
    private static final List<String> FOR_DEVELOPERS = List.of("demo", "include", "man", "lib/src.zip", "lib/ct.sym");

    private final Path home;
    private final Jdk jdk;

    RuntimeImage(Path home, Jdk jdk) {
        this.home = home;
        this.jdk = jdk;
    }

    /** Creates {@code runtime/} from this JDK. */
    void link(List<Path> foreign, boolean uncompressed) throws IOException {
        link(foreign, uncompressed, List.of("--strip-debug"));
    }

    /**
     * Creates {@code runtime/} from a Java installation for another machine. Links only the required modules if that
     * installation has jmods, and otherwise copies the whole installation.
     */
    void linkOrCopy(Path java, List<Path> foreign, boolean uncompressed) throws IOException {
        Path modules = java.resolve("jmods");
        if (Files.isDirectory(modules)) {
            // Strip only Java debug attributes, because the tool that strips native files supports only the local
            // architecture.
            link(foreign, uncompressed, List.of("--module-path", modules.toString(), "--strip-java-debug-attributes"));
        } else {
            copy(java, home.resolve("runtime"));
        }
    }

    /**
     * Copies a Java installation. Follows symbolic links, because Debian's packages have links that point outside the
     * installation directory.
     */
    private static void copy(Path java, Path runtime) throws IOException {
        try (Stream<Path> files = Files.walk(java, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.toList()) {
                Path relative = java.relativize(file);
                if (FOR_DEVELOPERS.stream().anyMatch(relative::startsWith)) {
                    continue;
                }
                if (!Files.exists(file)) {
                    throw new ConfigException(file + " is a broken symbolic link: replace it with the file");
                }
                if (Files.isDirectory(file)) {
                    Files.createDirectories(runtime.resolve(relative));
                } else {
                    Files.copy(file, runtime.resolve(relative));
                }
            }
        }
    }

    private void link(List<Path> foreign, boolean uncompressed, List<String> how) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("--add-modules", String.join(",", modules(foreign))));
        arguments.addAll(how);
        arguments.addAll(List.of("--no-man-pages", "--no-header-files"));
        arguments.addAll(List.of("--compress", uncompressed ? "zip-0" : "zip-6"));
        arguments.addAll(List.of("--output", home.resolve("runtime").toString()));
        // The bytes of lib/modules depend on identity hash codes, and on the iteration order of Set.of, which has a
        // random seed. hashCode=2 makes the former constant. The JVM fixes the latter only while it records for an AOT
        // cache, so jlink makes a recording that is not used.
        Path recording = home.resolve("jlink.record");
        arguments.addAll(
                0,
                List.of(
                        "-J-XX:+UnlockExperimentalVMOptions",
                        "-J-XX:hashCode=2",
                        "-J-XX:AOTMode=record",
                        "-J-XX:AOTConfiguration=" + recording,
                        "-J-Xlog:aot*=error"));
        jdk.run("jlink", arguments);
        Files.deleteIfExists(recording);
    }

    /**
     * Returns the required JDK modules. If a jar has a module descriptor, its requirements are read from the
     * descriptor. For a bundled library without a descriptor, they come from {@code lib/runtime-modules}. For a
     * third-party plugin without a descriptor, they come from jdeps.
     */
    private Set<String> modules(List<Path> foreign) throws IOException {
        Set<String> modules = new TreeSet<>();
        try (Stream<String> lines = Files.lines(home.resolve("lib/runtime-modules"))) {
            lines.filter(line -> !line.startsWith("#")).forEach(modules::add);
        }
        for (ModuleReference module : found(List.of(home.resolve("lib"), home.resolve("lib/ctl")))) {
            modules.addAll(required(module.descriptor()));
        }
        for (Path plugin : Staging.list(home.resolve("plugins"))) {
            for (Path jar : jars(plugin)) {
                if (saysWhatItRequires(jar)) {
                    found(List.of(jar)).forEach(module -> modules.addAll(required(module.descriptor())));
                }
            }
            modules.addAll(addedByOptions(plugin.resolve("jvm.options")));
        }
        for (Path plugin : foreign) {
            modules.addAll(referred(plugin));
        }
        return modules;
    }

    private static Set<ModuleReference> found(List<Path> folders) {
        return ModuleFinder.of(folders.stream().filter(Files::exists).toArray(Path[]::new))
                .findAll();
    }

    private static List<String> required(ModuleDescriptor descriptor) {
        return descriptor.requires().stream()
                .filter(required -> !required.modifiers().contains(Requires.Modifier.STATIC))
                .map(Requires::name)
                .filter(name -> name.startsWith("java.") || name.startsWith("jdk."))
                .toList();
    }

    private List<String> referred(Path plugin) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("--ignore-missing-deps", "--print-module-deps", "--multi-release", "25"));

        List<String> unsaid = jars(plugin).stream()
                .filter(jar -> !saysWhatItRequires(jar))
                .map(Path::toString)
                .toList();
        if (unsaid.isEmpty()) {
            return List.of();
        }
        arguments.addAll(unsaid);
        // Warnings about split packages precede the result.
        String output = jdk.run("jdeps", arguments).strip();
        return Arrays.stream(output.substring(output.lastIndexOf('\n') + 1).split(","))
                .filter(name -> name.startsWith("java.") || name.startsWith("jdk."))
                .toList();
    }

    /**
     * Returns true if the jar has a module descriptor. Running jdeps on such a jar would require all of the jar's
     * dependencies, and would add no information.
     */
    private static boolean saysWhatItRequires(Path jar) {
        try {
            return found(List.of(jar)).stream()
                    .noneMatch(module -> module.descriptor().isAutomatic());
        } catch (FindException e) {
            return false;
        }
    }

    private static List<Path> jars(Path plugin) throws IOException {
        return Files.isDirectory(plugin)
                ? Staging.list(plugin).stream()
                        .filter(file -> file.toString().endsWith(".jar"))
                        .toList()
                : List.of(plugin);
    }

    private static List<String> addedByOptions(Path file) {
        return (Files.exists(file) ? TextFile.read(file) : "")
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("--add-modules"))
                .flatMap(line -> Arrays.stream(line.split("[=, ]")))
                .filter(name -> name.startsWith("java.") || name.startsWith("jdk."))
                .toList();
    }
}
