package dev.quoin.log.postgres.connection;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.postgresql.Driver;

/**
 * The database's address and credentials.
 *
 * @param url the JDBC URL, without a password
 * @param location hosts, ports and database name, for messages
 * @param user the login name, or empty for the driver's default
 * @param passwordFile the password file, read for each connection so that passwords can be rotated
 * @param timeout the response timeout, after which a connection counts as broken
 */
public record Database(
        String url, String location, Optional<String> user, Optional<Path> passwordFile, Duration timeout) {
    private static final String SCHEME = "jdbc:postgresql://";

    /** The SQLSTATE for invalid authorization. */
    private static final String INVALID_AUTHORIZATION = "28000";

    /**
     * Parses the URL.
     *
     * @throws ConfigException if it is invalid or contains a password; the message never includes the password
     */
    public static Database of(String url, Optional<String> user, Optional<Path> passwordFile, Duration timeout) {
        Properties parts = url.startsWith(SCHEME) ? Driver.parseURL(url, new Properties()) : null;
        if (parts == null) {
            throw new ConfigException("--postgres-url is not of the form " + SCHEME + "db1,db2/quoin");
        }
        if (parts.getProperty("password") != null) {
            throw new ConfigException("--postgres-url contains a password, which other users "
                    + "can see: use --postgres-password-file instead");
        }
        return new Database(url, location(parts), user, passwordFile, timeout);
    }

    private static String location(Properties parts) {
        String[] hosts = parts.getProperty("PGHOST", "localhost").split(",", -1);
        String[] ports = parts.getProperty("PGPORT", "5432").split(",", -1);
        return IntStream.range(0, hosts.length)
                .mapToObj(i -> hosts[i] + ":" + ports[Math.min(i, ports.length - 1)])
                .collect(Collectors.joining(",", "", "/" + parts.getProperty("PGDBNAME", "")));
    }

    /**
     * Connects to the primary.
     *
     * @param client the connection's application name
     */
    Connection connect(String client) throws SQLException {
        String seconds = String.valueOf(timeout.toSeconds());
        Properties how = new Properties();
        how.setProperty("ApplicationName", client);
        how.setProperty("connectTimeout", seconds);
        how.setProperty("socketTimeout", seconds);
        how.setProperty("tcpKeepAlive", "true");
        how.setProperty("targetServerType", "primary");
        // By default the driver would treat a former primary as current for 10 s.
        how.setProperty("hostRecheckSeconds", "1");
        // Error details include row values, which are client commands.
        how.setProperty("logServerErrorDetail", "false");
        user.ifPresent(name -> how.setProperty("user", name));
        if (passwordFile.isPresent()) {
            how.setProperty("password", password(passwordFile.get()));
        }
        // DriverManager cannot see the drivers of plugins.
        Connection connection = new Driver().connect(url, how);
        if (connection == null) {
            throw new SQLException("the driver does not accept the URL");
        }
        return connection;
    }

    private static String password(Path file) throws SQLException {
        try {
            return Files.readString(file).stripTrailing();
        } catch (IOException e) {
            throw new SQLException("cannot read the password in " + file, INVALID_AUTHORIZATION, e);
        }
    }

    /** Creates an exception that names the database. */
    public ClusterException failure(Reason reason, String what) {
        return new ClusterException(reason, "PostgreSQL at " + location + ": " + what);
    }

    /** Wraps a database or driver error in an exception that names the database. */
    public ClusterException failure(Reason reason, SQLException cause) {
        String said = String.valueOf(cause.getMessage()).lines().findFirst().orElse("no response");
        return new ClusterException(reason, "PostgreSQL at " + location + ": " + said, cause);
    }
}
