package dev.quoin.log.postgres;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigRange;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.log.SharedLogContext;
import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.log.postgres.connection.Database;
import dev.quoin.log.postgres.connection.SqlStates;
import java.nio.file.Path;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A table of PostgreSQL as the log of a cluster. */
public final class PostgresLogProvider implements SharedLogProvider {
    /** For the service loader. */
    public PostgresLogProvider() {}

    @Override
    public String name() {
        return "postgres";
    }

    @Override
    public String description() {
        return "A table of PostgreSQL as the log of the cluster.";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.builder()
                .key(
                        "url",
                        ConfigType.TEXT,
                        "jdbc:postgresql://localhost/quoin",
                        "The database, with all hosts that may be its primary: jdbc:postgresql://db1,db2/quoin.")
                .key("user", ConfigType.TEXT, null, "The user to log in as.")
                .key("password-file", ConfigType.TEXT, null, "The file that holds the user's password.")
                .key("table", ConfigType.TEXT, "quoin_log", "The log's table, which is made where there is none.")
                .key(
                        "one-copy",
                        ConfigType.FLAG,
                        "false",
                        "Take a database without synchronous standbys, because one copy is enough or its storage makes more.")
                .key(
                        "timeout",
                        ConfigType.DURATION,
                        "5s",
                        "How long an answer may take until another connection is tried.",
                        ConfigRange.between("2s", "10m"))
                .build();
    }

    @Override
    public SharedLog open(ConfigValues config, SharedLogContext context) {
        Database database = Database.of(
                config.text("url"),
                config.optionalText("user"),
                config.optionalText("password-file").map(Path::of),
                config.duration("timeout"));
        LogTable table = new LogTable(config.text("table"));
        PostgresLog log = new PostgresLog(database, table, config.flag("one-copy"), context);
        ClusterException unfit = unfit(log, database);
        if (unfit != null) {
            log.close();
            throw new ConfigException("--postgres-url: " + unfit.getMessage());
        }
        return log;
    }

    /** Returns why the database is unsuitable, or null if it is suitable or temporarily unreachable. */
    private static @Nullable ClusterException unfit(PostgresLog log, Database database) {
        try {
            log.check();
            return null;
        } catch (SQLException e) {
            return SqlStates.mayPass(e) ? null : database.failure(Reason.IO, e);
        } catch (ClusterException e) {
            return e;
        }
    }
}
