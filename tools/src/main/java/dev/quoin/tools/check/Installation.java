package dev.quoin.tools.check;

import com.google.gson.Gson;
import dev.quoin.tools.kit.KitLogging;
import dev.quoin.tools.kit.KitRunner;
import dev.quoin.tools.kit.ProjectKits;
import dev.quoin.tools.kit.ServerLoader;
import dev.quoin.tools.kit.Subject;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A server archive with a plugin directory. Both paths are absolute and have no symbolic links. */
record Installation(Path server, Path plugins) {
    private static final String LIBRARY_PATH = "-Djava.library.path=";

    /** The launcher's warning about an invalid line in a plugin's files. */
    private static final String SKIPPED_LINE = ": ignoring this line: ";

    /** Returns true if members serve HTTP by default. */
    boolean servesHttp() throws IOException {
        return settings(server.resolve("lib/defaults")).anyMatch(line -> line.matches("transport=(.*,)?http(,.*)?"));
    }

    /** Lets the server load the directory. Returns its plugins, or nothing after reporting the server's error. */
    List<Plugin> load(Report report, Path log) throws IOException {
        Process process = isolated(List.of(server + "/bin/quoin", "plugins", "--json", "--plugin-dir=" + plugins))
                .redirectError(log.toFile())
                .start();
        String json = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String check = "the server loads " + plugins;
        if (process.onExit().join().exitValue() != 0 || Files.readString(log).contains(SKIPPED_LINE)) {
            report.failed(check, Files.readString(log));
            return List.of();
        }
        System.err.print(Files.readString(log));
        List<Plugin> found = Stream.of(new Gson().fromJson(json, Plugin[].class))
                .filter(plugin -> server.resolve(plugin.where()).startsWith(plugins))
                .toList();
        if (found.isEmpty()) {
            report.failed(check, "no plugin found: pass the directory that you would pass to --plugin-dir");
        } else {
            report.passed(check);
        }
        return found;
    }

    /**
     * Returns the command that runs kits on a plugin, with a member's Java runtime, modules, JVM options and
     * environment.
     */
    ProcessBuilder kitJvm(Plugin plugin, List<String> options, List<Class<?>> kits, Path work) throws IOException {
        Path home = home(plugin);
        Path runtime = server.resolve("runtime/bin/java");
        List<String> command = new ArrayList<>();
        command.add(Files.isExecutable(runtime) ? runtime.toString() : System.getProperty("java.home") + "/bin/java");
        settings(server.resolve("lib/jvm.options"))
                .filter(option -> option.startsWith("--"))
                .forEach(command::add);
        command.addAll(List.of(
                "--module-path=" + server.resolve("lib"),
                "--add-modules=ALL-MODULE-PATH,ALL-DEFAULT",
                "--enable-native-access=" + ServerLoader.MODULE));
        // The JVM does not know the plugin's modules, so the server passes the access on.
        command.addAll(jvmOptions(home, ServerLoader.MODULE, work));
        command.addAll(Subject.loaderOptions(home, plugin.kind()));
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), KitRunner.class.getName()));
        kits.forEach(kit -> command.add(kit.getName()));
        return withEnvironment(home, command);
    }

    /**
     * Returns the command that runs the project's kit subclasses on a plugin's jars. They use the plugin's classes and
     * any JDK module, so they run on the class path of the full JDK.
     */
    ProcessBuilder projectJvm(Plugin plugin, List<String> options, List<String> tests, Path work) throws IOException {
        Path home = home(plugin);
        List<String> classPath = new ArrayList<>();
        // The kits' members need this version, even if the plugin bundles an older one.
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> jar.contains(File.separator + "slf4j-api-"))
                .forEach(classPath::add);
        classPath.add(Files.isDirectory(home) ? home + "/*" : home.toString());
        classPath.addAll(tests);
        classPath.add(System.getProperty("java.class.path"));
        List<String> command = new ArrayList<>();
        command.add(System.getProperty("java.home") + "/bin/java");
        command.addAll(jvmOptions(home, "ALL-UNNAMED", work));
        command.addAll(options);
        command.addAll(
                List.of("-cp", String.join(File.pathSeparator, classPath), ProjectKits.class.getName(), plugin.kind()));
        command.addAll(tests);
        return withEnvironment(home, command);
    }

    /** Returns the directories of compiled tests that Maven or Gradle has put beside the plugin directory. */
    List<String> projectTests() {
        return Stream.of("test-classes", "classes/java/test", "resources/test")
                .map(plugins::resolveSibling)
                .filter(Files::isDirectory)
                .map(Path::toString)
                .toList();
    }

    private Path home(Plugin plugin) {
        return plugins.resolve(
                plugins.relativize(server.resolve(plugin.where())).getName(0));
    }

    /** Returns the options of a kit's JVM. The given module gets the access that the plugin requests. */
    private List<String> jvmOptions(Path home, String module, Path work) throws IOException {
        List<String> options = new ArrayList<>(List.of(
                "-ea",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dslf4j.provider=" + KitLogging.class.getName(),
                "-Dslf4j.internal.verbosity=WARN",
                "-Djava.io.tmpdir=" + work,
                LIBRARY_PATH + libraryPath(home)));
        settings(home.resolve("jvm.options"))
                .filter(option -> !option.startsWith(LIBRARY_PATH) && !option.startsWith("--enable-native-access"))
                .forEach(option -> options.add(option.replaceFirst("^(--[a-z-]+) +", "$1=")
                        .replaceFirst("^--add-(?:opens|exports)=([^=]+)=.*", "--add-opens=$1=" + module)));
        return options;
    }

    private static ProcessBuilder withEnvironment(Path home, List<String> command) throws IOException {
        ProcessBuilder jvm = isolated(command);
        settings(home.resolve("environment"))
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> jvm.environment().putIfAbsent(pair[0], pair[1]));
        return jvm;
    }

    private String libraryPath(Path home) throws IOException {
        List<String> paths = new ArrayList<>(List.of(server + "/lib/native", home + "/native"));
        settings(home.resolve("jvm.options"))
                .filter(option -> option.startsWith(LIBRARY_PATH))
                .forEach(option -> paths.add(option.substring(LIBRARY_PATH.length())));
        return String.join(File.pathSeparator, paths);
    }

    private static Stream<String> settings(Path file) throws IOException {
        return Files.isRegularFile(file)
                ? Files.readAllLines(file).stream()
                        .map(line -> line.replace("\uFEFF", "").strip())
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                : Stream.of();
    }

    /** Removes the caller's server settings, which could point a test member at real data or a real backup. */
    private static ProcessBuilder isolated(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.startsWith("QUOIN_") || name.startsWith("ETCD_"));
        // Members then also ignore the defaults of an assembled distribution.
        builder.environment().put("_QUOIN_TRAINING", "true");
        return builder;
    }
}
