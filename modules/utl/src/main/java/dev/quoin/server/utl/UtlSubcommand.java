package dev.quoin.server.utl;

import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.tool.Subcommand;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** Provides {@code quoin utl} to the launcher. */
public final class UtlSubcommand implements Subcommand {
    @Override
    public String name() {
        return "utl";
    }

    @Override
    public void run(List<String> arguments, Path home, PluginCatalog plugins, PrintStream out) {
        Utl.run(arguments, plugins, out);
    }
}
