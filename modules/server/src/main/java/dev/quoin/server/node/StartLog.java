package dev.quoin.server.node;

import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.Settings;
import dev.quoin.server.plugin.PluginWarnings;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the configuration at startup, with warnings about questionable settings. */
final class StartLog {
    private static final Logger LOG = LoggerFactory.getLogger(StartLog.class);

    private StartLog() {}

    static void write(Settings settings, NodeOptions options) {
        PluginWarnings.sendTo(LOG::warn);
        if (settings.file() != null) {
            LOG.atInfo()
                    .addKeyValue("path", settings.file())
                    .log("loaded server configuration, other configuration command line flags and environment"
                            + " variables will be ignored if provided");
        }
        for (String name : settings.unknownVariables()) {
            LOG.atWarn().addKeyValue("environment-variable", name).log("unrecognized environment variable");
        }
        settings.withoutEffect().forEach(StartLog::withoutEffect);
        if (options.identity().name().equals("default")) {
            LOG.atWarn()
                    .addKeyValue("name", options.identity().name())
                    .log("it isn't recommended to use default name, please set a value for --name");
        }
        if (options.durability().unsafeNoFsync()) {
            LOG.warn("fsync is disabled (--unsafe-no-fsync): acknowledged writes are lost if the machine fails");
        }
        start(options);
    }

    static void quota(long bytes) {
        LOG.atInfo()
                .addKeyValue("quota-size-bytes", bytes)
                .log(bytes > 0 ? "enabled backend quota" : "disabled backend quota");
    }

    static void withoutEffect(String name, String reason) {
        LOG.atWarn()
                .addKeyValue("flag", name)
                .addKeyValue("reason", reason)
                .log("a setting is accepted, but has no effect");
    }

    private static void start(NodeOptions options) {
        BuildInfo build = BuildInfo.of(Path.of(System.getProperty("quoin.home", ".")));
        LOG.atInfo()
                .addKeyValue("etcd-version", NodeConfigs.API_VERSION)
                .addKeyValue("git-sha", build.commit())
                .addKeyValue("quoin-version", build.version())
                .addKeyValue("name", options.identity().name())
                .addKeyValue("data-dir", options.identity().dataDir())
                .addKeyValue(
                        "wal-dir",
                        options.identity().walDir() == null
                                ? ""
                                : options.identity().walDir())
                .addKeyValue("heartbeat-interval", options.timing().heartbeat().toMillis() + "ms")
                .addKeyValue("election-timeout", options.timing().election().toMillis() + "ms")
                .addKeyValue("snapshot-count", options.durability().snapshotCount())
                .addKeyValue("initial-advertise-peer-urls", options.urls().advertisePeer())
                .addKeyValue("listen-peer-urls", options.urls().listenPeer())
                .addKeyValue("advertise-client-urls", options.urls().advertiseClient())
                .addKeyValue("listen-client-urls", options.urls().listenClient())
                .addKeyValue("initial-cluster", options.joining().cluster())
                .addKeyValue(
                        "initial-cluster-token", options.joining().cluster().token())
                .addKeyValue("quota-backend-bytes", options.limits().quotaBytes())
                .addKeyValue("max-request-bytes", options.limits().maxRequestBytes())
                .addKeyValue("backend", options.plugins().backend())
                .addKeyValue("consensus", options.plugins().consensus())
                .addKeyValue(
                        "log",
                        options.plugins().log() == null ? "" : options.plugins().log())
                .addKeyValue("transport", options.plugins().transports())
                .addKeyValue("peer-transport", options.plugins().peerTransport())
                .log("starting a Quoin server");
    }
}
