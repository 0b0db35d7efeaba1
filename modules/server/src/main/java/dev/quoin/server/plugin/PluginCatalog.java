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
 * All discovered providers. The bundled plugins that the operator selected are already in the boot layer. Third-party
 * plugins in {@code plugins/} are always loaded, so that their names and flags are known. The other bundled plugins are
 * loaded on demand. An unused bundled plugin therefore costs no startup time and cannot make startup fail.
 *
 * <p>If an operator installs a copy of a bundled plugin with the same module name, the copy replaces the bundled
 * plugin. The copy may contain additional libraries, such as a login module for Kafka.
 */
public final class PluginCatalog {
    /**
     * A placeholder that messages show instead of a jar path. It is used for plugins that an embedding program
     * supplies.
     */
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
     * Finds the providers in the boot layer and in the third-party plugins.
     *
     * @param home the distribution's directory
     * @param boot names of the plugin directories that the launcher put on the module path
     * @throws ConfigException if a plugin cannot be loaded or two have the same name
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
        catalog.loadAll(false);
        return catalog;
    }

    /**
     * Finds the providers of a program that embeds a node. Such a program has no distribution or plugin directory.
     *
     * @param given the program's own providers, which override providers of the same name on the class or module path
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

    /**
     * Converts an unexpected exception from a plugin into an error that names the plugin. Returns null if the exception
     * did not come from a plugin.
     */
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
     * Returns a message if the error was caused by a plugin built for another API version, otherwise null. If a plugin
     * lacks a method, the JVM throws the error in the calling code, so the plugin's class appears in the error message
     * but not in the stack trace.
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

    /**
     * Loads a plugin from outside the plugin directories and returns its providers. {@code quoin-tools check} calls
     * this by reflection.
     */
    public static List<FoundProvider> inspect(Path plugin) {
        if (!Files.exists(plugin)) {
            throw new ConfigException("plugin " + plugin + " does not exist");
        }
        return PluginLocation.at(plugin).load();
    }

    /** Returns true if the path is a bundled plugin's directory or one of its jars. */
    public boolean isBundled(Path path) {
        Path own = home.resolve("plugins");
        return path.startsWith(own)
                && shipped.contains(own.relativize(path).getName(0).toString());
    }

    /** Returns the distribution's directory. */
    public Path home() {
        return home;
    }

    /** Returns the default plugins, by key. */
    public Map<String, String> defaults() {
        return defaults;
    }

    /** Loads the remaining bundled plugins. Returns false if that was done before. */
    public boolean complete() {
        if (complete) {
            return false;
        }
        complete = true;
        loadAll(true);
        return true;
    }

    /**
     * Loads the bundled plugin whose name equals the flag or is a prefix of the flag. Returns false if no such plugin
     * remains to be loaded.
     */
    public boolean loadOwner(String flag) {
        for (String name : shipped) {
            if ((flag.equals(name) || flag.startsWith(name + "-")) && load(name)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the providers that replace a bundled plugin. */
    public List<FoundProvider> replacements() {
        return found.stream()
                .filter(plugin -> folders.hold(plugin.where()) && !isBundled(plugin.where()))
                .filter(plugin -> shipped.contains(plugin.name()))
                .toList();
    }

    /** Returns true if any third-party plugin is loaded. */
    public boolean hasThirdPartyPlugins() {
        return folders.plugins().stream().anyMatch(path -> !isBundled(path));
    }

    private void loadAll(boolean bundled) {
        for (Path path : folders.plugins()) {
            boolean there =
                    isBundled(path) && loaded.contains(path.getFileName().toString());
            if (isBundled(path) == bundled && !there) {
                found.addAll(PluginLocation.at(path).load());
            }
        }
        requireDistinct();
    }

    private void requireDistinct() {
        List<FoundProvider> active = active();
        for (int i = 0; i < active.size(); i++) {
            for (int j = 0; j < i; j++) {
                requireDistinct(active.get(j), active.get(i));
            }
        }
    }

    /** Returns the providers in the order of discovery, without bundled ones that a copy replaces. */
    private List<FoundProvider> active() {
        Set<String> external = new HashSet<>();
        for (FoundProvider plugin : found) {
            if (plugin.inModule() && !isBundled(plugin.where())) {
                external.add(plugin.module());
            }
        }
        List<FoundProvider> active = new ArrayList<>();
        for (FoundProvider plugin : found) {
            if (!isBundled(plugin.where()) || !external.contains(plugin.module())) {
                active.add(plugin);
            }
        }
        return active;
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
        return active().stream().sorted(PluginCatalog::compare).toList();
    }

    /** Like {@link #found}, but includes bundled providers that a copy replaces. */
    public List<FoundProvider> installed() {
        return found.stream().sorted(PluginCatalog::compare).toList();
    }

    /** Avoids the Comparator factories, which generate classes and slow down startup. */
    private static int compare(FoundProvider one, FoundProvider other) {
        int byKind = one.kind().compareTo(other.kind());
        return byKind != 0 ? byKind : one.name().compareTo(other.name());
    }

    /** Returns the provider instances, sorted by kind and name. */
    public List<Provider> providers() {
        return found().stream().map(FoundProvider::provider).toList();
    }

    /**
     * Returns the provider with the given kind and name.
     *
     * @throws ConfigException if there is no such provider; the message lists the available ones
     */
    public <P extends Provider> P choose(Kind kind, Class<P> type, String name) {
        Optional<FoundProvider> known = find(kind, name);
        if (known.isEmpty() && load(name)) {
            known = find(kind, name);
        }
        if (known.isEmpty()) {
            complete();
            known = find(kind, name);
        }
        return known.map(f -> type.cast(f.provider())).orElseThrow(() -> unknown(kind, name));
    }

    /** Loads the bundled plugin with this name. Returns false if there is none or it is already loaded. */
    public boolean load(String name) {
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
        return active().stream()
                .filter(f -> f.kind() == kind && f.name().equals(name))
                .findFirst();
    }

    private ConfigException unknown(Kind kind, String name) {
        String names = found().stream()
                .filter(f -> f.kind() == kind)
                .map(FoundProvider::name)
                .collect(Collectors.joining(", "));
        String flag = kind == Kind.ARCHIVE ? "backup-url" : kind.flag();
        return new ConfigException("unknown " + kind.flag() + " \"" + name + "\" for --" + flag + ": found "
                + (names.isEmpty() ? "none" : names));
    }

    /** Splits a comma-separated list of directory names. */
    public static Set<String> names(String text) {
        return Arrays.stream(text.split(",")).filter(n -> !n.isEmpty()).collect(Collectors.toSet());
    }
}
