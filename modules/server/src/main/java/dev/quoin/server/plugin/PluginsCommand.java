package dev.quoin.server.plugin;

import dev.quoin.server.config.Help;
import dev.quoin.server.config.UsageException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Implements {@code quoin plugins}: lists all plugins or describes one. */
public final class PluginsCommand {
    private static final String JSON = "--json";
    private static final List<String> HELP = List.of("--help", "-help", "-h", "help");

    private PluginsCommand() {}

    /** Runs with the arguments after {@code plugins}: an optional name and an optional {@code --json}. */
    public static void run(List<String> arguments, PluginCatalog plugins, Path home, PrintStream out) {
        if (arguments.size() == 1 && HELP.contains(arguments.getFirst())) {
            out.print(Help.PLUGINS);
            return;
        }
        List<String> names = new ArrayList<>(arguments);
        boolean json = names.remove(JSON);
        if (names.size() > 1 || names.stream().anyMatch(name -> name.startsWith("-"))) {
            throw new UsageException(
                    "quoin plugins takes one name and --json, not \"" + String.join(" ", arguments) + "\"");
        }
        plugins.complete();
        if (names.isEmpty()) {
            out.print(json ? PluginJson.of(plugins, home) : PluginList.of(plugins, home));
            return;
        }
        List<FoundProvider> named = named(names.getFirst(), plugins);
        out.print(json ? PluginJson.of(named, plugins, home) : PluginDetails.of(named, plugins, home));
    }

    /**
     * Finds plugins by name. The name may be prefixed with a kind, as in {@code quoin assemble}, to distinguish plugins
     * that share a name.
     */
    private static List<FoundProvider> named(String name, PluginCatalog plugins) {
        List<FoundProvider> named = plugins.found().stream()
                .filter(plugin ->
                        name.equals(plugin.name()) || name.equals(plugin.kind().flag() + "-" + plugin.name()))
                .toList();
        if (named.isEmpty()) {
            throw new UsageException("unknown plugin \"" + name + "\": found "
                    + plugins.found().stream()
                            .map(FoundProvider::name)
                            .distinct()
                            .sorted()
                            .collect(Collectors.joining(", ")));
        }
        return named;
    }
}
