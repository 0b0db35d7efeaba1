package dev.quoin.tests.harness.postgres;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Ports;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL primary or standby. By default, the server listens on the loopback interface. It has the database
 * {@code postgres} and the user {@link #USER}. Not thread-safe.
 */
public final class PostgresServer implements AutoCloseable {
    /** The superuser's name. */
    public static final String USER = "quoin";

    /** The user's password. */
    public static final String PASSWORD = "p'ass word";

    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final PostgresDirectory directory;
    private final String address;
    private final List<String> wrapper;
    private final int port = Ports.free().client();
    private @Nullable BackgroundCommand process;

    private PostgresServer(PostgresDirectory directory, String address, List<String> wrapper) {
        this.directory = directory;
        this.address = address;
        this.wrapper = wrapper;
    }

    /**
     * Creates and starts a primary.
     *
     * @param settings additional configuration settings
     */
    public static PostgresServer primary(PostgresPrograms programs, Map<String, String> settings) {
        return primary(programs, settings, LOOPBACK, List.of());
    }

    /**
     * Creates and starts a primary in another network namespace.
     *
     * @param address its address in that namespace
     * @param wrapper the command that enters the namespace
     */
    public static PostgresServer primary(
            PostgresPrograms programs, Map<String, String> settings, String address, List<String> wrapper) {
        PostgresServer server = new PostgresServer(new PostgresDirectory(programs), address, wrapper);
        return server.closeOnFailure(() -> {
            server.directory.initialise(USER, PASSWORD);
            server.configure(settings);
            server.start();
        });
    }

    /** Runs the setup, and closes this server if the setup fails. */
    private PostgresServer closeOnFailure(Runnable setup) {
        try {
            setup.run();
            return this;
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /**
     * Creates and starts a standby of this server.
     *
     * @param name the standby's {@code application_name}
     */
    public PostgresServer standby(String name) {
        PostgresServer standby = new PostgresServer(new PostgresDirectory(directory.programs()), LOOPBACK, List.of());
        return standby.closeOnFailure(() -> standby.follow(this, name));
    }

    /**
     * Discards this server's data, and starts this server as a standby of {@code primary}. This server must not be
     * running.
     */
    public void follow(PostgresServer primary, String name) {
        // Use a different application name for the copy. Otherwise the primary would count the backup connection as its
        // synchronous standby.
        directory.copy(primary.connection("copy"));
        configure(Map.of("primary_conninfo", primary.connection(name)));
        start();
    }

    private String connection(String name) {
        return "host=" + address + " port=" + port + " user=" + USER + " password='" + PASSWORD.replace("'", "\\'")
                + "' application_name=" + name;
    }

    private void configure(Map<String, String> settings) {
        directory.configure(Map.of(
                "listen_addresses", address,
                "port", String.valueOf(port),
                "unix_socket_directories", "",
                "shared_buffers", "32MB",
                "max_connections", "60"));
        directory.configure(settings);
    }

    /** Runs SQL as the superuser, and returns one line for each row. */
    public String sql(String sql) {
        return sql("postgres", sql);
    }

    /** Runs SQL as the superuser in the given database, and returns one line for each row. */
    public String sql(String database, String sql) {
        return directory.programs().sql(connection("psql") + " dbname=" + database, sql);
    }

    /** Changes a setting that needs no restart. */
    public void set(String name, String value) {
        directory.configure(Map.of(name, value));
        directory.control("reload");
    }

    /** Restarts the server with a certificate and its key, both in PEM format. */
    public void restartWithTls(String certificate, String key) {
        directory.control("stop");
        kill();
        directory.writePrivate("server.crt", certificate);
        directory.writePrivate("server.key", key);
        directory.configure(Map.of("ssl", "on"));
        start();
    }

    /** Starts the server and waits until it accepts connections. */
    public void start() {
        BackgroundCommand started = directory.server(wrapper);
        process = started;
        started.errors().awaitLine(line -> line.contains("ready to accept"), TIMEOUT, "PostgreSQL's ready message");
    }

    /** Kills the server. Unsynced writes survive, because the operating system keeps running. */
    public void kill() {
        BackgroundCommand running = process;
        if (running != null) {
            ProcessHandle.of(running.pid()).ifPresent(server -> {
                // Kill the child processes too. They keep stderr open, and a child that is waiting for a standby can
                // outlive the server.
                List<ProcessHandle> children = server.descendants().toList();
                server.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            });
            running.errors().toEnd(TIMEOUT);
            process = null;
        }
    }

    /** Promotes this standby to primary. */
    public void promote() {
        directory.control("promote");
    }

    /** Returns the server's host and port. */
    public String endpoint() {
        return address + ":" + port;
    }

    @Override
    public void close() {
        kill();
        directory.delete();
    }
}
