package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.internal.Json;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.core.inspect.EntryText;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginCatalog;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.locks.LockSupport;

/**
 * Prints a member's consensus log as JSON lines: the commit index, then every entry. The member may be running; nothing
 * is locked or changed. A write in progress can look like corruption, so the read is retried before corruption is
 * reported.
 */
final class LogDump {
    private static final int ATTEMPTS = 5;
    private static final long PAUSE_NANOS = 50_000_000L;

    private final PluginCatalog plugins;
    private final Disk disk;
    private final PrintStream out;

    LogDump(PluginCatalog plugins, Sealing sealing, PrintStream out) {
        this.plugins = plugins;
        this.disk = new FileDisk(true, sealing);
        this.out = out;
    }

    /**
     * Prints the log.
     *
     * @param logDir the log directory, or empty for the default
     * @param decode whether to print entries as text instead of bytes
     * @throws ConfigException if there is no log
     * @throws ClusterException if the log is corrupt, after all preceding entries have been printed
     */
    void run(Path dataDir, String logDir, boolean decode) {
        String engine = DataDirectory.identityAt(dataDir).consensus();
        ConsensusProvider provider = plugins.choose(Kind.CONSENSUS, ConsensusProvider.class, engine);
        Path directory = logDir.isEmpty() ? DataDirectory.logAt(dataDir) : Path.of(logDir);
        try (LogReader log = open(provider, directory);
                OutputLines lines = new OutputLines(out)) {
            print(log, lines, decode);
            log.damage().ifPresent(damage -> {
                throw damage;
            });
        }
    }

    private LogReader open(ConsensusProvider provider, Path directory) {
        for (int attempt = 1; ; attempt++) {
            try {
                LogReader log = provider.openLog(disk, directory);
                if (log.damage().isEmpty() || attempt == ATTEMPTS) {
                    return log;
                }
                log.close();
            } catch (UnsupportedOperationException e) {
                throw new ConfigException(String.valueOf(e.getMessage()));
            } catch (ClusterException e) {
                if (e.reason() != Reason.IO || attempt == ATTEMPTS) {
                    throw e;
                }
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static void print(LogReader log, OutputLines lines, boolean decode) {
        lines.line().append("{\"commit\":").append(log.commitIndex()).append('}');
        log.forEach(entry -> {
            StringBuilder line = lines.line();
            line.append("{\"index\":").append(entry.index());
            line.append(",\"term\":").append(entry.term());
            line.append(",\"type\":").append(EntryText.type(entry));
            if (decode) {
                Json.append(line.append(",\"request\":"), EntryText.of(entry));
            } else {
                line.append(",\"data\":\"").append(base64(entry)).append('"');
            }
            line.append('}');
        });
    }

    private static String base64(LoggedEntry entry) {
        return Base64.getEncoder().encodeToString(entry.data());
    }
}
