package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Flag;
import dev.quoin.server.plugin.FoundProvider;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Implements {@code quoin assemble}. */
public final class Assembly {
    private static final String PROGRAM = "quoin assemble";

    private final ToolArguments given;
    private final boolean uncompressed;

    private Assembly(ToolArguments given) {
        this.given = given;
        this.uncompressed = given.on("uncompressed");
    }

    /** Returns the command definition. */
    public static Command command(Path home, PluginCatalog plugins, PrintStream out) {
        return new Command(
                        "assemble",
                        "--with PART,... [--plugin JAR_OR_FOLDER]... [--java FOLDER] [--without-cache] [--uncompressed]"
                                + " --output FOLDER",
                        "Builds a distribution with selected parts and a bundled Java runtime.")
                .flags(
                        Flag.strings(
                                "with",
                                "",
                                "parts to include, such as backend-lmdb, consensus-raft, transport-grpc; quoinctl; or all"),
                        Flag.repeated("plugin", "an additional plugin to include, as a jar or a directory"),
                        Flag.string("java", "", "a Java 25 installation for another architecture to build for"),
                        Flag.string("output", "", "the output directory, which must be new or empty"),
                        Flag.bool("without-cache", "skips the AOT caches; bin/make-cache can create them later"),
                        Flag.bool(
                                "uncompressed",
                                "leaves jars and runtime uncompressed: larger on disk, but smaller in an archive"))
                .does(arguments -> new Assembly(new ToolArguments(arguments).upTo(0)).run(home, plugins, out));
    }

    /** Parses the arguments after {@code assemble} and builds the distribution. */
    public static void run(List<String> words, Path home, PluginCatalog plugins, PrintStream out) {
        Command command = command(home, plugins, out);
        ToolArguments.read(command, PROGRAM, words).run(out);
    }

    private void run(Path home, PluginCatalog plugins, PrintStream out) {
        given.require("with");
        Path output = given.required("output");
        try {
            make(home, output.toAbsolutePath().normalize(), plugins, out);
        } catch (FileSystemException e) {
            throw new ConfigException("cannot access " + e.getFile() + ": " + e.getReason());
        } catch (IOException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
    }

    private void make(Path home, Path dir, PluginCatalog plugins, PrintStream out) throws IOException {
        List<Part> foreign = new ArrayList<>();
        for (String plugin : given.texts("plugin")) {
            Path path = Path.of(plugin).toAbsolutePath().normalize();
            foreign.add(new Part(path, PluginCatalog.inspect(path)));
        }
        PartSet set = PartSet.choose(given.texts("with"), parts(home.resolve("plugins"), plugins), foreign);
        Jdk jdk = Jdk.running();
        MachineFiles machine = new MachineFiles(dir, Path.of(given.text("java")), uncompressed);
        machine.requireLibraries(home);
        NewTree tree = new NewTree(home, dir, uncompressed);
        tree.create();
        tree.fill(set, plugins);
        machine.make(jdk, set, foreign.stream().map(Part::path).toList());
        tree.stamp();
        if (!given.on("without-cache") && machine.isForeign() && !Jdk.runs(dir.resolve("runtime/bin/java"))) {
            out.println(
                    "no AOT caches, because this machine cannot run that Java: bin/make-cache creates them on the target");
        } else if (!given.on("without-cache")) {
            Jdk.run(dir.resolve("bin/make-cache").toString());
            tree.stamp();
        }
        Sizes.print(dir, out);
    }

    /**
     * Returns a {@link Part} for each subdirectory or jar in the plugin directory. Each part lists the providers that
     * it contains.
     */
    private static List<Part> parts(Path dir, PluginCatalog plugins) {
        plugins.complete();
        Map<Path, List<FoundProvider>> parts = new LinkedHashMap<>();
        for (FoundProvider found : plugins.installed()) {
            if (found.where().startsWith(dir)) {
                Path part = dir.resolve(dir.relativize(found.where()).getName(0));
                parts.computeIfAbsent(part, p -> new ArrayList<>()).add(found);
            }
        }
        return parts.entrySet().stream()
                .map(part -> new Part(part.getKey(), part.getValue()))
                .toList();
    }
}
