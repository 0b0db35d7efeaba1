package dev.quoin.tests.torture.service;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.torture.machine.Daemon;
import dev.quoin.tests.torture.machine.Network;
import dev.quoin.tests.torture.machine.Shell;
import dev.quoin.tests.torture.machine.Volume;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The server that the shell command of {@code --log-server} runs. */
public final class LogServer implements LogService {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final String command;
    private final @Nullable Network network;
    private final @Nullable Volume volume;
    private final String address;
    private final int port = Ports.free().client();
    private final Path data;
    private final Path log;
    private @Nullable Daemon process;

    /** Prepares a server. Its data is in a plain directory if {@code volumeMegabytes} is 0. */
    public LogServer(String command, Path directory, @Nullable Network network, int volumeMegabytes) {
        this.command = command;
        this.network = network;
        volume = volumeMegabytes == 0 ? null : new Volume(directory, "log", volumeMegabytes);
        address = network == null ? "127.0.0.1" : Network.address(Network.LOG_SERVICE);
        data = (volume == null ? directory : volume.directory()).resolve("log.data");
        log = directory.resolve("log-server.log");
    }

    @Override
    public void start() {
        Shell.run("mkdir -p \"$1\" && sync \"$1\" \"$1/..\"", data);
        Daemon started = new Daemon(new Command(List.of("sh", "-c", expand(command))), log);
        process = started;
        boolean alive = Poll.untilSuccess("the log server to listen; see " + log, START_TIMEOUT, () -> {
            if (started.isAlive() && command.contains("{port}")) {
                new Socket(address, port).close();
            }
            return started.isAlive();
        });
        if (!alive) {
            throw new IllegalStateException("the command of --log-server has exited; see " + log);
        }
    }

    @Override
    public void reset() {
        kill();
        Shell.run("rm -rf \"$1\"", data);
        start();
    }

    @Override
    public Map<String, String> complete(Map<String, String> flags) {
        Map<String, String> all = new HashMap<>(flags);
        all.replaceAll((name, value) -> expand(value));
        return all;
    }

    @Override
    public Runnable crash() {
        kill();
        return this::start;
    }

    /** Suspends the server, and returns the action that resumes it. */
    public Runnable pause() {
        Daemon paused = Objects.requireNonNull(process);
        paused.signal("STOP");
        return () -> paused.signal("CONT");
    }

    /** Discards the unsynced data, and returns the action that restarts the server. Needs a network and a volume. */
    public Runnable cutPower() {
        Runnable reconnect = Objects.requireNonNull(network).unplug(Network.LOG_SERVICE);
        Volume disk = Objects.requireNonNull(volume);
        disk.fail();
        kill();
        disk.remount();
        return () -> {
            reconnect.run();
            start();
        };
    }

    @Override
    public void close() {
        kill();
        if (volume != null) {
            volume.close();
        }
    }

    private void kill() {
        if (process != null) {
            process.kill();
            process = null;
        }
    }

    private String expand(String text) {
        return text.replace("{address}", address)
                .replace("{port}", Integer.toString(port))
                .replace("{directory}", data.toString());
    }
}
