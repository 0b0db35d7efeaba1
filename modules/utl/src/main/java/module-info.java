/** The offline tools, which work on snapshots, backups and the data of stopped members. */
module dev.quoin.server.utl {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires dev.quoin.backup;
    requires dev.quoin.cli;
    requires dev.quoin.core;
    requires dev.quoin.distribution;
    requires dev.quoin.node;
    requires dev.quoin.seal;

    provides dev.quoin.server.tool.Subcommand with
            dev.quoin.server.utl.UtlSubcommand;
}
