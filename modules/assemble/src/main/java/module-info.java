/** Builds a distribution with selected plugins and a bundled Java runtime. */
module dev.quoin.server.assemble {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires dev.quoin.cli;
    requires dev.quoin.distribution;
    requires dev.quoin.net;
    requires org.snakeyaml.engine;

    provides dev.quoin.server.tool.Subcommand with
            dev.quoin.server.assemble.AssembleSubcommand;
}
