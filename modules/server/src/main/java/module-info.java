/**
 * The server around the core: configuration, plugin loading and logging. Programs that embed a node use this module's
 * name in JVM options such as {@code --enable-native-access}.
 */
@SuppressWarnings("module") // the export targets are built later
module dev.quoin.distribution {
    requires static org.jspecify;
    // The launcher provides these. An embedding application has its own logging.
    requires static ch.qos.logback.classic;
    requires static ch.qos.logback.core;
    requires static jul.to.slf4j;
    requires dev.quoin.api;
    requires dev.quoin.backend.support;
    requires dev.quoin.backup;
    requires dev.quoin.cli;
    requires dev.quoin.control;
    requires dev.quoin.core;
    requires dev.quoin.etcd.files;
    requires dev.quoin.net;
    requires dev.quoin.node;
    requires dev.quoin.seal;
    requires io.prometheus.metrics.core;
    requires io.prometheus.metrics.instrumentation.jvm;
    requires io.prometheus.metrics.model;
    requires io.prometheus.writer.text;
    requires java.logging;
    requires java.management;
    requires java.naming;
    requires jdk.jfr;
    requires jdk.management;
    requires jdk.unsupported;
    requires org.jctools.core;
    requires org.slf4j;
    requires org.snakeyaml.engine;

    exports dev.quoin.server.config to
            dev.quoin.server.assemble,
            dev.quoin.server.utl;
    exports dev.quoin.server.data to
            dev.quoin.server.assemble,
            dev.quoin.server.utl;
    exports dev.quoin.server.host to
            dev.quoin.server.utl;
    exports dev.quoin.server.log to
            dev.quoin.server.assemble,
            dev.quoin.server.utl,
            org.slf4j;
    exports dev.quoin.server.node to
            dev.quoin.embedded,
            dev.quoin.server.utl;
    exports dev.quoin.server.plugin to
            dev.quoin.server.assemble,
            dev.quoin.server.utl;
    exports dev.quoin.server.tool to
            dev.quoin.server.assemble,
            dev.quoin.server.utl;

    uses dev.quoin.api.archive.ArchiveProvider;
    uses dev.quoin.api.auth.AuthProvider;
    uses dev.quoin.api.consensus.ConsensusProvider;
    uses dev.quoin.api.log.SharedLogProvider;
    uses dev.quoin.api.storage.StorageBackendProvider;
    uses dev.quoin.api.trace.TracingProvider;
    uses dev.quoin.api.transport.ClientTransportProvider;
    uses dev.quoin.api.transport.PagesProvider;
    uses dev.quoin.api.peer.PeerTransportProvider;
    uses dev.quoin.server.tool.Subcommand;
    uses java.util.spi.ToolProvider;

    provides System.LoggerFinder with
            dev.quoin.server.log.PlatformLogs;
    provides dev.quoin.api.auth.AuthProvider with
            dev.quoin.server.auth.NoAuthProvider;
    provides dev.quoin.api.peer.PeerTransportProvider with
            dev.quoin.server.peer.NoPeersProvider;
}
