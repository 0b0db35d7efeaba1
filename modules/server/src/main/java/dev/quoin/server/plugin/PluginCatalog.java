package dev.quoin.server.plugin;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All discovered providers. Selected bundled plugins are already in the boot layer. Third-party plugins in
 * {@code plugins/} are always loaded, so that their names and flags are known. Other bundled plugins are loaded on
 * demand, to save startup time.
 */
public final class PluginCatalog {
    /** Replaces the jar path in messages about an embedding program's plugins. */
    private static final Path PROGRAM = Path.of("on the class path");

    private final Path home;
    /** The plugin directories. */
    private final PluginDirectories folders;

    private final Map<String, String> defaults;
    private final Set<String> shipped;
    private final Set<String> loaded;
    private final List<FoundProvider> found = new ArrayList<>();
    private boolean complete;

    private PluginCatalog(
            Path home, PluginDirectories folders, Map<String, String> defaults, Set<String> shipped, Set<String> boot) {
        this.home = home;
        this.folders = folders;
        this.defaults = defaults;
        this.shipped = shipped;
        this.loaded = new HashSet<>(boot);
    }

    /**
     * Finds the providers in the boot layer and the third-party plugins.
     *
     * @param home the distribution's folder
     * @param boot names of the plugin folders that the launcher put on the module path
     * @throws ConfigException for a plugin that cannot be loaded, and for two with one name
     */
    public static PluginCatalog open(Path home, Set<String> boot) {
        Map<String, String> defaults = lines(home.resolve("lib/defaults")).stream()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(line -> line[0], line -> line[1]));
        PluginCatalog catalog = new PluginCatalog(
                home,
                PluginDirectories.of(home.resolve("plugins")),
                defaults,
                new HashSet<>(lines(home.resolve("lib/shipped-plugins"))),
                boot);
        catalog.found.addAll(Services.in(ModuleLayer.boot(), home));
        catalog.load(false);
        return catalog;
    }

    /**
     * Finds the providers of a program that embeds a node, which has no distribution or plugin directory.
     *
     * @param given the program's own providers, which override those with the same name on the path
     * @param defaults the default plugins, by key
     * @throws ConfigException if a plugin cannot be loaded or two have the same name
     */
    public static PluginCatalog ofProgram(
            ClassLoader loader, List<? extends Provider> given, Map<String, String> defaults) {
        PluginCatalog catalog = new PluginCatalog(Path.of(""), PluginDirectories.none(), defaults, Set.of(), Set.of());
        catalog.complete = true;
        given.forEach(provider -> catalog.found.addAll(Services.of(provider, PROGRAM)));
        List<FoundProvider> first = List.copyOf(catalog.found);
        Services.on(loader, PROGRAM).stream()
                .filter(other -> first.stream()
                        .noneMatch(
                                own -> own.kind() == other.kind() && own.name().equals(other.name())))
                .forEach(catalog.found::add);
        catalog.requireDistinct();
        return catalog;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new ConfigException("this distribution is incomplete: cannot read " + file);
        }
    }

    /** Returns true if the plugin is selected by default. */
    public boolean isDefault(FoundProvider plugin) {
        String names = defaults.getOrDefault(plugin.kind().flag(), "none");
        return Arrays.asList(names.split(",")).contains(plugin.name());
    }

    /** Returns an error that names the plugin that threw an unexpected exception, or null if no plugin did. */
    public @Nullable ConfigException fault(Throwable thrown) {
        String misfit = misfit(thrown);
        if (misfit != null) {
            return new ConfigException(misfit);
        }
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (folders.directories().isEmpty() && cause instanceof LinkageError) {
                return PluginFault.of(PROGRAM, cause);
            }
            for (StackTraceElement frame : cause.getStackTrace()) {
                for (FoundProvider plugin : found) {
                    if (folders.hold(plugin.where()) && plugin.ran(frame)) {
                        return PluginFault.of(plugin.where(), thrown);
                    }
                }
            }
        }
        return null;
    }

    /**
     * Returns a message if a plugin built for another API version caused the error, otherwise null. For a missing
     * method, Java throws in the caller, and only the error message names the plugin's class.
     */
    public @Nullable String misfit(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof IncompatibleClassChangeError) {
                String message = String.valueOf(cause.getMessage());
                for (FoundProvider plugin : found) {
                    if (folders.hold(plugin.where()) && plugin.isNamedIn(message)) {
                        return PluginFault.of(plugin.where(), cause).getMessage();
                    }
                }
            }
        }
        return null;
    }

    /** Loads a plugin from outside the plugin directories and returns its providers. */
    public static List<FoundProvider> inspect(Path plugin) {
        if (!Files.exists(plugin)) {
            throw new ConfigException("plugin " + plugin + " does not exist");
        }
        return PluginLocation.at(plugin).load();
    }

    /** Returns true if the named directory in {@code plugins/} is a bundled plugin. */
    public boolean isShipped(String dir) {
        return shipped.contains(dir);
    }

    /** Returns the distribution's directory. */
    public Path home() {
        return home;
    }

    /** Returns the default plugins, by key. */
    public Map<String, String> defaults() {
        return defaults;
    }

    /** Loads the remaining bundled plugins. */
    public void complete() {
        if (!complete) {
            complete = true;
            load(true);
        }
    }

    /** Returns true if any third-party plugin is loaded. */
    public boolean hasThirdPartyPlugins() {
        return folders.plugins().stream().anyMatch(path -> !isOurs(path));
    }

    private boolean isOurs(Path plugin) {
        return plugin.startsWith(home.resolve("plugins"))
                && shipped.contains(plugin.getFileName().toString());
    }

    private void load(boolean ours) {
        for (Path path : folders.plugins()) {
            boolean there = isOurs(path) && loaded.contains(path.getFileName().toString());
            if (isOurs(path) == ours && !there) {
                found.addAll(PluginLocation.at(path).load());
            }
        }
        requireDistinct();
    }

    private void requireDistinct() {
        for (int i = 0; i < found.size(); i++) {
            for (int j = 0; j < i; j++) {
                requireDistinct(found.get(j), found.get(i));
            }
        }
    }

    private static void requireDistinct(FoundProvider one, FoundProvider other) {
        boolean apart = !one.where().equals(other.where());
        if (apart && one.inModule() && one.module().equals(other.module())) {
            throw new ConfigException("module " + one.module() + " was found twice: " + one.where() + " and "
                    + other.where() + ": remove one");
        }
        if (one.kind() == other.kind() && one.name().equals(other.name())) {
            throw new ConfigException("two plugins provide " + one.kind().flag() + " \"" + one.name() + "\": "
                    + one.where() + " and " + other.where() + ": remove one");
        }
    }

    /** Returns the providers, sorted by kind and name. */
    public List<FoundProvider> found() {
        return found.stream().sorted(PluginCatalog::compare).toList();
    }

    /** Avoids the Comparator factories, which generate classes and slow down startup. */
    private static int compare(FoundProvider one, FoundProvider other) {
        int byKind = one.kind().compareTo(other.kind());
        return byKind != 0 ? byKind : one.name().compareTo(other.name());
    }

    /** The providers found. */
    public List<Provider> providers() {
        return found().stream().map(FoundProvider::provider).toList();
    }

    /**
     * The provider of a kind with a name.
     *
     * @throws ConfigException naming those that exist
     */
    public <P extends Provider> P choose(Kind kind, Class<P> type, String name) {
        Optional<FoundProvider> known = find(kind, name);
        if (known.isEmpty() && loadAlone(name)) {
            known = find(kind, name);
        }
        if (known.isEmpty()) {
            complete();
            known = find(kind, name);
        }
        return known.map(f -> type.cast(f.provider())).orElseThrow(() -> unknown(kind, name));
    }

    /** Loads only the bundled plugin directory with this name, which usually suffices. Loading all plugins is slow. */
    private boolean loadAlone(String name) {
        Path dir = home.resolve("plugins").resolve(name);
        if (complete || !shipped.contains(name) || loaded.contains(name) || !Files.isDirectory(dir)) {
            return false;
        }
        loaded.add(name);
        found.addAll(PluginLocation.at(dir).load());
        requireDistinct();
        return true;
    }

    private Optional<FoundProvider> find(Kind kind, String name) {
        return found.stream()
                .filter(f -> f.kind() == kind && f.name().equals(name))
                .findFirst();
    }

    private ConfigException unknown(Kind kind, String name) {
        String names = found().stream()
                .filter(f -> f.kind() == kind)
                .map(FoundProvider::name)
                .collect(Collectors.joining(", "));
        return new ConfigException("unknown " + kind.flag() + " \"" + name + "\" for --" + kind.flag() + ": found "
                + (names.isEmpty() ? "none" : names));
    }

    /** Splits a comma-separated list of directory names. */
    public static Set<String> names(String text) {
        return Arrays.stream(text.split(",")).filter(n -> !n.isEmpty()).collect(Collectors.toSet());
    }
}
