/** Command-line parsing and output formatting compatible with etcd's tools. */
module dev.quoin.cli {
    requires static org.jspecify;
    requires dev.quoin.api;

    exports dev.quoin.cli.command;
    exports dev.quoin.cli.completion;
    exports dev.quoin.cli.print;
    exports dev.quoin.cli.text;
}
