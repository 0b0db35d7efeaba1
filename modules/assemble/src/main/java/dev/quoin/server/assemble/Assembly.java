package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Flag;
import dev.quoin.server.config.DistributionDefaults;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.plugin.FoundProvider;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.plugin.PluginWarnings;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@code quoin assemble}. */
public final class Assembly {
    private static final String PROGRAM = "quoin assemble";

    private final ToolArguments given;
    private final @Nullable Predecessor predecessor;

    private Assembly(ToolArguments given) {
        this.given = given;
        Path from = given.path("from");
        predecessor =
                from == null ? null : new Predecessor(from.toAbsolutePath().normalize());
    }

    /** Returns the command definition. */
    public static Command command(Path home, PluginCatalog plugins, PrintStream out) {
        return new Command(
                        "assemble",
                        "(--recipe FILE | --from FOLDER [--recipe FILE] | --with PART,... [--plugin JAR_OR_FOLDER]...)"
                                + " [--check] [--java FOLDER] [--without-cache] [--uncompressed] --output FOLDER",
                        "Builds a distribution with selected parts and a bundled Java runtime.")
                .flags(
                        Flag.string("recipe", "", "a YAML file with parts, plugins and default settings"),
                        Flag.string("from", "", "an installed distribution to assemble again on this version"),
                        Flag.bool("check", "runs the conformance kits on third-party plugins; needs quoin-tools"),
                        Flag.repeated("check-option", "an option for quoin-tools check, such as --tests=PATH"),
                        Flag.bool("allow-unchecked", "continues if --check finds no failure, but a kit cannot run"),
                        Flag.string(
                                "tools",
                                "",
                                "the program quoin-tools, which downloads plugins that have Maven coordinates"),
                        Flag.strings(
                                "with",
                                "",
                                "parts to include, such as backend-lmdb, consensus-raft, transport-grpc; quoinctl; or all"),
                        Flag.repeated("plugin", "an additional plugin to include, as a jar or a directory"),
                        Flag.string("java", "", "a Java 25 installation for another architecture to build for"),
                        Flag.string(
                                "sbom",
                                "",
                                "a CycloneDX file that describes the jars of a source build, which has none"),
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
        validateCheckFlags();
        try {
            Recipe recipe = recipe().withSwitches(given.on("without-cache"), given.on("uncompressed"));
            Path output = given.required("output").toAbsolutePath().normalize();
            try (Staging staging = new Staging(output)) {
                List<String> notes = make(recipe, home, staging, plugins);
                notes.forEach(out::println);
                Sizes.print(staging.tree(), out);
                staging.publish();
            }
        } catch (FileSystemException e) {
            throw new ConfigException("cannot access " + e.getFile() + ": "
                    + Objects.requireNonNullElse(e.getReason(), e.getClass().getSimpleName()));
        } catch (IOException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
    }

    private void validateCheckFlags() {
        if (given.on("check") && given.text("tools").isEmpty()) {
            throw new UsageException(
                    "--check needs the tools archive: run quoin-tools assemble with the same arguments");
        }
        if (!given.on("check")
                && (given.on("allow-unchecked") || !given.texts("check-option").isEmpty())) {
            throw new UsageException("--check-option and --allow-unchecked need --check");
        }
    }

    private Recipe recipe() throws IOException {
        Path file = given.path("recipe");
        if (predecessor != null) {
            if (Stream.of("with", "plugin").anyMatch(given.read().flags()::isGiven)) {
                throw new UsageException("--from cannot be combined with --with or --plugin");
            }
            return file == null ? predecessor.recipe() : RecipeFile.read(file);
        }
        if (file == null) {
            given.require("with");
            return Recipe.ofFlags(given.texts("with"), given.texts("plugin"));
        }
        if (given.read().flags().isGiven("with") || given.read().flags().isGiven("plugin")) {
            throw new UsageException(
                    "--recipe cannot be combined with --with or --plugin: add those parts to the recipe");
        }
        return RecipeFile.read(file);
    }

    /** Builds the distribution, and returns a line for each thing that it omits. */
    private List<String> make(Recipe recipe, Path home, Staging staging, PluginCatalog plugins) throws IOException {
        Path dir = staging.tree();
        SourceBom bundled = sourceBom(home);
        List<Part> added = new ArrayList<>();
        for (Recipe.Plugin plugin : recipe.plugins()) {
            added.add(load(plugin, recipe, staging));
        }
        PartSet set = PartSet.choose(recipe, parts(home.resolve("plugins"), plugins), added);
        if (predecessor != null) {
            predecessor
                    .pluginsMissingFrom(set)
                    .forEach(name -> PluginWarnings.add(
                            "dropped plugins/" + name + " of the old distribution: to keep it, add it to the recipe"));
        }
        Map<String, String> inherited = predecessor == null ? plugins.defaults() : predecessor.defaults();
        Map<String, String> defaults = set.defaults(inherited, recipe.defaults());
        Jdk jdk = Jdk.running();
        MachineFiles machine = new MachineFiles(dir, Path.of(given.text("java")), recipe.uncompressed());
        if (predecessor != null && !machine.isForeign()) {
            predecessor.requireSameArchitecture(Path.of(System.getProperty("java.home")));
        }
        machine.requireLibraries(home);
        NewTree tree = new NewTree(home, dir, recipe.uncompressed());
        tree.fill(set, plugins, defaults);
        if (!added.isEmpty()) {
            new TrialRun(dir).checkPlugins(recipe.plugins());
        }
        if (!recipe.defaults().isEmpty()) {
            new TrialRun(dir).checkDefaults(recipe.defaults());
        }
        List<String> notes = Manifests.remove(dir.resolve("deploy"), Manifests.unusable(set, defaults));
        Manifests.configureChart(dir.resolve("deploy"), defaults);
        DistributionDefaults.settings(inherited).keySet().stream()
                .filter(name -> !defaults.containsKey(name))
                .forEach(name -> notes.add(
                        "dropped the default setting " + name + ": to keep it, add it to a recipe's defaults"));
        List<Part> thirdParty = set.parts().stream()
                .filter(part -> !plugins.isBundled(part.path()))
                .toList();
        if (given.on("check") && !thirdParty.isEmpty()) {
            new KitCheck(given.text("tools"), given.texts("check-option"), given.on("allow-unchecked"))
                    .run(home, thirdParty, staging.scratch());
        }
        machine.make(
                jdk,
                set,
                thirdParty.stream()
                        .map(part -> dir.resolve("plugins").resolve(part.dir()))
                        .toList());
        Recipe saved = recipe.withInherited(defaults, set.defaults(plugins.defaults(), recipe.defaults()));
        Files.writeString(dir.resolve("recipe.yaml"), saved.yaml());
        new Inventory(dir).write(bundled, thirdParty);
        tree.stamp();
        if (recipe.aotCache() && set.engineCapabilities(defaults).contains(ConsensusCapability.LOG_ELSEWHERE)) {
            notes.add(
                    "no AOT caches, because their training writes to the log: run bin/make-cache with the flags of a new log");
        } else if (recipe.aotCache() && machine.isForeign() && !Jdk.runs(dir.resolve("runtime/bin/java"))) {
            notes.add(
                    "no AOT caches, because this machine cannot run that Java: bin/make-cache creates them on the target");
        } else if (recipe.aotCache()) {
            Jdk.run(dir.resolve("bin/make-cache").toString());
            tree.stamp();
        } else if (!given.on("without-cache")) {
            notes.add("no AOT caches, because they are not reproducible: run bin/make-cache for a faster startup");
        }
        return notes;
    }

    private SourceBom sourceBom(Path home) {
        Path file = given.path("sbom");
        if (file != null && !Files.isRegularFile(file)) {
            throw new ConfigException("--sbom " + file + " is not a file");
        }
        return file == null ? SourceBom.in(home) : new SourceBom(file);
    }

    private Part load(Recipe.Plugin plugin, Recipe recipe, Staging staging) {
        try {
            Path path = locate(plugin, recipe, staging);
            if (staging.tree().startsWith(path)) {
                throw new ConfigException("--output must not be inside the plugin " + path);
            }
            return new Part(path, plugin.name(), PluginCatalog.inspect(path));
        } catch (ConfigException | IOException e) {
            throw plugin.place().error(e.getMessage());
        }
    }

    private Path locate(Recipe.Plugin plugin, Recipe recipe, Staging staging) throws IOException {
        if (!plugin.maven()) {
            return Path.of(plugin.source());
        }
        return predecessor == null || given.path("recipe") != null
                ? download(plugin, recipe, staging.scratch().resolve(plugin.name()))
                : predecessor.copyOf(plugin);
    }

    /** Runs Maven's resolver, which is in the tools archive so that the server contains no code to download plugins. */
    private Path download(Recipe.Plugin plugin, Recipe recipe, Path directory) throws IOException {
        if (given.text("tools").isEmpty()) {
            throw new ConfigException(
                    "Maven coordinates need the tools archive: run quoin-tools assemble with the same arguments");
        }
        List<String> words =
                new ArrayList<>(List.of(given.text("tools"), "resolve", plugin.source(), directory.toString()));
        recipe.repositories().forEach((id, url) -> words.add(id + "=" + url));
        String prefix = "warning: ";
        Jdk.run(new ProcessBuilder(words))
                .lines()
                .filter(line -> line.startsWith(prefix))
                .forEach(line -> PluginWarnings.add(line.substring(prefix.length())));
        return directory;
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
