package dev.quoin.benchmarks.server;

import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.proc.ProcessUsage;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The running processes of a cluster with one or more members. The data directory outlives them. */
public final class ServerProcess implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SLOW_START_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    private final ServerHome home;
    private final List<Process> members = new ArrayList<>();
    private final List<Closeable> groupsAndLinks = new ArrayList<>();
    private final Thread atExit;
    private Duration startTime = Duration.ZERO;

    private ServerProcess(ServerHome home) {
        this.home = home;
        atExit = new Thread(this::release, "stop-" + home.spec().label());
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Starts the members, reusing any existing data, and waits until each serves a linearizable read. */
    public static ServerProcess start(ServerHome home, GrpcConnector connector) throws IOException {
        ServerProcess server = new ServerProcess(home);
        Duration timeout =
                Files.exists(home.data(0)) || home.spec().conditions().cpuLimit() > 0
                        ? SLOW_START_TIMEOUT
                        : START_TIMEOUT;
        long begun = System.nanoTime();
        for (int member = 0; member < home.members(); member++) {
            server.add(member, home.command(member));
        }
        for (int member = 0; member < home.members(); member++) {
            server.await(member, connector, timeout);
        }
        server.startTime = Duration.ofNanos(System.nanoTime() - begun);
        return server;
    }

    /** Starts one member with the given command, and does not wait for it. */
    public static ServerProcess launch(ServerHome home, int member, List<String> command) throws IOException {
        ServerProcess server = new ServerProcess(home);
        server.add(member, command);
        return server;
    }

    /** Throws if the member that {@link #launch} has started has exited. */
    public void requireAlive(int member) throws IOException {
        if (!members.getFirst().isAlive()) {
            throw new IOException(
                    "member " + member + " of " + home.spec().label() + " exited" + lastLine(home.log(member)));
        }
    }

    /** Describes the exit of a member, or else the given symptom. Appends the last log line. */
    public String explain(String symptom) throws IOException {
        for (int i = 0; i < members.size(); i++) {
            if (!members.get(i).isAlive()) {
                return home.spec().label() + " exited with code "
                        + members.get(i).exitValue() + lastLine(home.log(i));
            }
        }
        return symptom + lastLine(home.log(0));
    }

    private synchronized void add(int member, List<String> command) throws IOException {
        Conditions conditions = home.spec().conditions();
        List<String> prefixed = new ArrayList<>(conditions.syncPrefix());
        if (conditions.cpuLimit() > 0) {
            CpuGroup group = new CpuGroup(conditions.cpuLimit());
            groupsAndLinks.add(group);
            prefixed.addAll(group.prefix());
        }
        if (conditions.linkDelay().isPositive()) {
            groupsAndLinks.add(home.delayedLink(member));
        }
        prefixed.addAll(command);
        members.add(ServerEnvironment.isolate(new ProcessBuilder(prefixed))
                .directory(home.directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(home.log(member).toFile()))
                .start());
    }

    private void await(int member, GrpcConnector connector, Duration timeout) throws IOException {
        try {
            new ReadyProbe(connector, home.clients().get(member)).await(members.get(member), timeout);
        } catch (IOException e) {
            kill();
            throw new IOException(home.spec().label() + " " + e.getMessage() + lastLine(home.log(member)), e);
        }
    }

    /** Sends SIGKILL to the members. */
    public synchronized void kill() {
        for (Process member : members) {
            List<ProcessHandle> wrapped = wrapped(member);
            wrapped.forEach(ProcessHandle::destroyForcibly);
            member.destroyForcibly();
        }
    }

    /** Kills any running members, and removes their cgroups and proxies. */
    private synchronized void release() {
        kill();
        while (!groupsAndLinks.isEmpty()) {
            members.forEach(member -> member.onExit().join());
            try {
                groupsAndLinks.removeLast().close();
            } catch (IOException e) {
                System.err.println("bench: cannot clean up after " + home.spec().label() + ": " + e);
            }
        }
    }

    /** Returns the processes that a command prefix has started. A prefix such as strace does not forward signals. */
    private List<ProcessHandle> wrapped(Process member) {
        return home.hasPrefix() && member.isAlive() ? member.descendants().toList() : List.of();
    }

    /** Returns the end of a log, to append to an error message. */
    public static String lastLine(Path log) throws IOException {
        List<String> lines = Files.exists(log) ? Files.readAllLines(log) : List.of();
        return lines.isEmpty()
                ? "; it wrote no log"
                : "; its last log line, which can contain stored keys: " + lines.getLast();
    }

    /** Returns the client address of each member. */
    public List<InetSocketAddress> addresses() {
        return home.clients();
    }

    /** Returns the time from launch until every member had served a linearizable read. */
    public Duration startTime() {
        return startTime;
    }

    /** The process of the first member. */
    public long pid() {
        return members.getFirst().pid();
    }

    /** Returns a reader for the combined resource usage of all members. */
    public ProcessUsage account() {
        return new ProcessUsage(members.stream().map(Process::pid).toList(), true);
    }

    /** Sends SIGTERM to the members, and kills them if they do not exit in time. */
    @Override
    public void close() throws IOException {
        for (Process member : members) {
            List<ProcessHandle> wrapped = wrapped(member);
            wrapped.forEach(ProcessHandle::destroy);
            if (wrapped.isEmpty()) {
                member.destroy();
            }
        }
        try {
            for (Process member : members) {
                if (!member.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                    kill();
                    throw new IOException(
                            home.spec().label() + " did not exit within " + STOP_TIMEOUT.toSeconds() + " s of SIGTERM");
                }
            }
        } catch (InterruptedException e) {
            kill();
            Thread.currentThread().interrupt();
        }
        release();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
