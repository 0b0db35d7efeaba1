package dev.quoin.tests.torture.service;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.torture.machine.Daemon;
import dev.quoin.tests.torture.machine.Network;
import dev.quoin.tests.torture.machine.Shell;
import dev.quoin.tests.torture.machine.Volume;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A machine for one PostgreSQL server. Its programs run as {@code nobody}, because they refuse to run as root. */
public final class DatabaseMachine {
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final int HOSTS_AFTER = 240;

    private final int host;
    private final String name;
    private final Network network;
    private final List<String> enterHost;
    private final Volume volume;
    private final Path log;
    private PostgresPrograms programs = PostgresPrograms.find().orElseThrow();
    private @Nullable Runnable reconnect;

    DatabaseMachine(int number, Network network, Path volumes, int megabytes, Path logs) {
        this.network = network;
        host = HOSTS_AFTER + number;
        name = "db" + number;
        enterHost = network.addHost(host);
        volume = new Volume(volumes, name, megabytes);
        log = logs.resolve(name + ".log");
        Shell.run("chown 65534:65534 \"$1\"", volume.directory());
    }

    int host() {
        return host;
    }

    /** Returns the address that never changes. */
    public String address() {
        return Network.address(host);
    }

    PostgresPrograms programs() {
        return programs;
    }

    /** Makes later commands use another version of PostgreSQL. */
    void install(PostgresPrograms version) {
        programs = version;
    }

    /** Returns the working directory of the machine's programs. The server's files are in {@code data} below it. */
    Path home() {
        return volume.directory();
    }

    /** Returns the superuser's connection string. */
    String connection() {
        return "host=" + address() + " port=5432 user=postgres connect_timeout=10";
    }

    String sql(String sql) {
        return sql("postgres", "postgres", sql);
    }

    String sql(String user, String database, String sql) {
        return programs.sql(connection() + " user=" + user + " dbname=" + database, sql);
    }

    /** Returns true if the server is reachable and an SQL condition holds on it. */
    boolean satisfies(String condition) {
        try {
            return reconnect == null && sql("SELECT " + condition).equals("t");
        } catch (AssertionError e) {
            return false;
        }
    }

    /** Waits until an SQL condition holds. */
    void await(String condition) {
        Poll.untilSuccess(condition + "; see " + log, TIMEOUT, () -> {
            if (!sql("SELECT " + condition).equals("t")) {
                throw new IllegalStateException("the condition is false");
            }
            return true;
        });
    }

    /** Runs a shell script, and makes the files that it has written durable. */
    void run(String script) {
        command(script + " && sync -f .").run("", TIMEOUT).expectSuccess();
    }

    void append(String file, String text) {
        command("cat >>" + file + " && sync -f .").run(text, TIMEOUT).expectSuccess();
    }

    /** Starts a server, which runs until {@link #kill}. */
    void launch(String script) {
        var _ = new Daemon(command("exec " + script), log);
    }

    /** Kills all processes. The machine then refuses connections. */
    public void kill() {
        network.killProcesses(host);
    }

    /** Drops all packets from and to the machine, whose processes keep running. */
    public void unplug() {
        if (reconnect == null) {
            reconnect = network.unplug(host);
        }
    }

    /** Unplugs the machine, kills its processes, and discards its unsynced data. */
    public void cutPower() {
        unplug();
        volume.fail();
        kill();
        volume.remount();
    }

    /** Ends all processes, and connects the machine again. */
    void reboot() {
        kill();
        // The server does not start if the process ID in this file belongs to another process by now.
        run("rm -f data/postmaster.pid");
        if (reconnect != null) {
            reconnect.run();
            reconnect = null;
        }
    }

    void close() {
        kill();
        volume.close();
    }

    private Command command(String script) {
        return new Command(List.of("/bin/sh", "-c", "cd && " + script))
                .with("HOME", home().toString())
                .with("PATH", programs.bin() + ":" + System.getenv("PATH"))
                .with("LC_ALL", "C")
                .unprivileged()
                .orElseThrow(() -> new IllegalStateException("PostgreSQL needs setpriv from util-linux"))
                .through(enterHost);
    }

    @Override
    public String toString() {
        return name;
    }
}
