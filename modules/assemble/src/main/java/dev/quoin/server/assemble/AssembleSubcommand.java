package dev.quoin.server.assemble;

import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.tool.Subcommand;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** Provides {@code quoin assemble} to the launcher. */
public final class AssembleSubcommand implements Subcommand {
    @Override
    public String name() {
        return "assemble";
    }

    @Override
    public void run(List<String> arguments, Path home, PluginCatalog plugins, PrintStream out) {
        Assembly.run(arguments, home, plugins, out);
    }
}
