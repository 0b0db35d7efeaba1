package dev.quoin.server.utl;

import dev.quoin.cli.print.StandardOutput;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.tool.Subcommand;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Provides {@code quoin utl} to the launcher. */
public final class UtlSubcommand implements Subcommand {
    /** The tools that write data to standard output. etcdutl lacks them, so they never ignore a failed write. */
    private static final Set<String> OWN_STREAMS = Set.of("log", "backup");

    @Override
    public String name() {
        return "utl";
    }

    @Override
    public void run(List<String> arguments, Path home, PluginCatalog plugins, PrintStream out) {
        boolean isEtcdTool = ExitStyle.isEtcds() && Collections.disjoint(arguments, OWN_STREAMS);
        Utl.run(
                arguments,
                plugins,
                isEtcdTool ? new PrintStream(new StandardOutput(true), true, StandardCharsets.UTF_8) : out);
    }
}
