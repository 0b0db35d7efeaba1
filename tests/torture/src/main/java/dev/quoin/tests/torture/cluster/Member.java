package dev.quoin.tests.torture.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.SnapshotRequest;
import dev.quoin.protocol.rpc.SnapshotResponse;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Metrics;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.torture.machine.Network;
import dev.quoin.tests.torture.machine.Shell;
import dev.quoin.tests.torture.machine.Volume;
import dev.quoin.tests.torture.machine.WallClock;
import io.grpc.StatusRuntimeException;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A machine and the member that runs on it. The name and the URLs stay the same if the member is replaced. */
public final class Member {
    /** The text in the error of a process whose log is shorter than its member has reported. */
    public static final String STALE_DATA_ERROR = "is a copy or was rolled back";

    /** The text in the error of a process whose history a majority has contradicted. */
    static final String DIVERGED_ERROR = "has diverged";

    private static final String REPLACED_LOG_ERROR = "the log's table was replaced by a copy";
    private static final int METRICS_TIMEOUT_MILLIS = 3000;

    private final int host;
    private final String address;
    private final @Nullable SslContext tls;
    private final boolean auth;
    private final String metricsUrl;
    private final Journal journal;
    private final List<String> enterHost;
    private final @Nullable Volume volume;
    private final @Nullable WallClock clock;
    private final NodeSpec spec;
    private final MemberLog log;
    private final LeaderTrouble leaderTrouble;
    private final BooleanSupplier anyMayDiverge;
    private volatile @Nullable Incarnation process;
    private volatile boolean hidden;
    private volatile boolean mayDiverge;
    private volatile List<Member> initialCluster = List.of();

    /** The process that was running when the log's table was last replaced. */
    private @Nullable Incarnation onReplacedLog;

    private boolean mayFail;
    private boolean stale;
    private int starts;

    Member(
            int host,
            Setup setup,
            @Nullable Network network,
            @Nullable SslContext tls,
            Journal journal,
            LeaderTrouble leaderTrouble,
            BooleanSupplier anyMayDiverge) {
        this.host = host;
        this.tls = tls;
        this.auth = setup.auth();
        this.journal = journal;
        this.leaderTrouble = leaderTrouble;
        this.anyMayDiverge = anyMayDiverge;
        String name = "m" + host;
        address = network == null ? "127.0.0.1" : Network.address(host);
        enterHost = network == null ? List.of() : network.addHost(host);
        volume = setup.volumeMegabytes() == 0 ? null : new Volume(setup.directory(), name, setup.volumeMegabytes());
        clock = setup.clocks() ? new WallClock(setup.directory().resolve(name + ".clock")) : null;
        log = new MemberLog(setup.directory().resolve(name + ".log"));
        Path data = volume == null
                ? setup.directory().resolve(name + ".data")
                : volume.directory().resolve("data");
        ServerProgram program = host <= setup.etcdMembers()
                ? Objects.requireNonNull(setup.etcd()).server()
                : ServerProgram.quoin(setup.distribution());
        spec = NodeSpec.on(Ports.free(), program, data);
        spec.flag("--name", name).urls(url(spec.ports().client()), peerUrl());
        if (tls == null) {
            metricsUrl = url(spec.ports().client());
        } else {
            metricsUrl = "http://" + address + ":" + Ports.free().client();
            spec.flag("--listen-metrics-urls", metricsUrl);
        }
        if (clock != null) {
            clock.environment().forEach(spec::environment);
        }
    }

    /** Returns the machine's number in the {@link Network}. */
    public int host() {
        return host;
    }

    /** Returns the volume. The cluster must have volumes. */
    public Volume volume() {
        return Objects.requireNonNull(volume);
    }

    /** Returns the wall clock. The cluster must have clocks. */
    public WallClock clock() {
        return Objects.requireNonNull(clock);
    }

    public Path dataDirectory() {
        return spec.dataDir();
    }

    /** Returns the host and the port that clients connect to. */
    public String clientEndpoint() {
        return address + ":" + spec.ports().client();
    }

    /** Sets a flag for later processes. */
    public void flag(String name, String value) {
        spec.flag(name, value);
    }

    /** Removes a flag for later processes. */
    public void removeFlag(String name) {
        spec.without(name);
    }

    /** Sets {@code --initial-cluster} for later processes. */
    void setInitialCluster(List<Member> members) {
        flag("--initial-cluster", Cluster.initialCluster(members));
        initialCluster = List.copyOf(members);
    }

    /** Returns true if {@code --initial-cluster} lists no other member. */
    public boolean foundsAlone() {
        return initialCluster.equals(List.of(this));
    }

    /** Returns true if {@code --initial-cluster} lists another one of the given members. */
    public boolean listsPeerAmong(List<Member> members) {
        return initialCluster.stream().anyMatch(peer -> peer != this && members.contains(peer));
    }

    /** Returns the metrics in Prometheus' text format. */
    public String metrics() throws IOException {
        URLConnection connection = URI.create(metricsUrl + "/metrics").toURL().openConnection();
        connection.setConnectTimeout(METRICS_TIMEOUT_MILLIS);
        connection.setReadTimeout(METRICS_TIMEOUT_MILLIS);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the number of snapshots that the current process has received. Each counts before it is installed. */
    public long receivedSnapshots() throws IOException {
        String series = "etcd_snap_db_save_total_duration_seconds_count";
        String text = metrics();
        if (!text.contains(series)) {
            throw new IOException(this + " does not export " + series + " yet");
        }
        return new Metrics(text.lines().toList()).sum(series);
    }

    /** Returns true if this machine runs etcd. */
    public boolean isEtcd() {
        return !spec.program().isQuoin();
    }

    /** Returns the process that was started last, unless the test has stopped it. */
    public Optional<Incarnation> process() {
        return Optional.ofNullable(process);
    }

    /** Returns the process, unless it is hidden from the clients whose responses the reference store checks. */
    public Optional<Incarnation> visibleProcess() {
        return process().filter(_ -> !hidden);
    }

    /** Hides the processes of a stopped member, because they will have another history, or shows them again. */
    public void setHidden(boolean isHidden) {
        hidden = isHidden;
    }

    /** Sets whether a fault has given the member other data than its peers, so that it may be reported as diverged. */
    public void setMayDiverge(boolean allowed) {
        mayDiverge = allowed;
    }

    boolean mayDiverge() {
        return mayDiverge;
    }

    /** Returns true if the member has exited with an error, and its last lines have {@link #DIVERGED_ERROR}. */
    boolean hasExitedAsDiverged() {
        return hasExited() && exitCode() != 0 && log.tail().contains(DIVERGED_ERROR);
    }

    /** Returns true if the member was started and has exited by itself. */
    public boolean hasExited() {
        return process().filter(running -> !running.node().isAlive()).isPresent();
    }

    /** Returns true if the member has exited with code 1 and {@link #STALE_DATA_ERROR}. */
    public synchronized boolean hasExitedAsStale() {
        return hasExited() && exitCode() == 1 && log.recent().lines().anyMatch(Member::isOwnStaleDataError);
    }

    /** A member that refuses a stale peer logs the same text. */
    private static boolean isOwnStaleDataError(String line) {
        return line.contains(STALE_DATA_ERROR) && !line.contains("refused a peer");
    }

    /**
     * Sets whether the data directory is a copy at another address. Its processes may fail, also with
     * {@link #STALE_DATA_ERROR}.
     */
    public synchronized void setStale(boolean isOldCopy) {
        stale = isOldCopy;
        setMayFail(isOldCopy);
    }

    /** Sets whether this process and later ones may exit and return arbitrary errors. */
    public synchronized void setMayFail(boolean allowed) {
        mayFail = allowed;
        process().ifPresent(running -> running.setMayFail(allowed));
    }

    /** Allows the current process, but no later one, to exit and to return arbitrary errors. */
    public synchronized void allowProcessToFail() {
        checkProcess();
        process().ifPresent(running -> running.setMayFail(true));
    }

    /**
     * Allows the current process, but no later one, to exit because a copy has replaced the log's table. The cluster
     * then restarts the member, as a service manager would.
     */
    public synchronized void expectReplacedLog() {
        onReplacedLog = process;
    }

    /** A process that may fail is left alone, because the fault that affects it also restarts it. */
    synchronized void restartOnReplacedLog() {
        if (hasExitedOnReplacedLog() && !process().orElseThrow().mayFail()) {
            journal.event("  " + this + " has exited because of the replaced table, and starts again");
            journal.count("restarts on a replaced table", 1);
            kill();
            start();
        }
    }

    private boolean hasExitedOnReplacedLog() {
        return process == onReplacedLog && hasExited() && exitCode() == 3 && log.contains(REPLACED_LOG_ERROR);
    }

    /** Runs a command of the server's program on this machine, with the member's settings. */
    public CommandResult run(String subcommand, Duration timeout) {
        List<String> insertSubcommand =
                List.of("sh", "-c", "program=$1; shift; exec \"$program\" \"$0\" \"$@\"", subcommand);
        return spec.through(insertSubcommand).command().through(enterHost).run("", timeout);
    }

    /** Starts a process, without waiting until it is ready. */
    public synchronized void start() {
        if (process != null) {
            throw new IllegalStateException(this + " is already running");
        }
        // Do not start a process after a failure, because it would change the evidence.
        if (journal.failure().isPresent()) {
            throw new Journal.Stopped();
        }
        List<String> wrapper = new ArrayList<>(log.redirectNextProcess());
        wrapper.addAll(enterHost);
        starts++;
        process = new Incarnation(
                toString(),
                address,
                tls,
                volume,
                spec.through(wrapper).launch(),
                this::mayHaveStoppedRelaying,
                isEtcd(),
                auth,
                mayFail);
    }

    private boolean mayHaveStoppedRelaying(long since) {
        return log.contains("relaying client requests to the leader") && leaderTrouble.affected(toString(), since);
    }

    /** Ends the process with SIGKILL, if there is one. */
    public synchronized void kill() {
        release().ifPresent(running -> {
            running.node().kill();
            running.disconnect();
        });
    }

    /** Ends the process with SIGTERM. */
    public synchronized void terminate() {
        release().ifPresent(running -> {
            try {
                running.node().terminate();
            } catch (AssertionError e) {
                if (isEtcd()) {
                    // How fast etcd stops is no property of Quoin.
                    running.node().kill();
                    journal.count("etcd members that were killed after SIGTERM", 1);
                } else {
                    journal.found(this + " ignored SIGTERM: " + e.getMessage() + "\n" + log.tail());
                }
            }
            running.disconnect();
        });
    }

    /** Sends a signal, such as {@code STOP}, if the process is running. */
    public void signal(String name) {
        process()
                .map(Incarnation::node)
                .filter(Node::isAlive)
                .ifPresent(node -> Shell.succeeds("kill -s \"$1\" \"$2\"", name, node.pid()));
    }

    /** Deletes the data directory, so that a power loss cannot bring it back. */
    public void wipe() {
        Shell.run("rm -rf \"$1\" && sync \"$(dirname \"$1\")\"", dataDirectory());
    }

    /** Saves a snapshot of the running member. */
    public void saveSnapshot(Path file) {
        try (OutputStream out = Files.newOutputStream(file)) {
            for (SnapshotResponse chunk : process()
                    .orElseThrow()
                    .collect(
                            EtcdMethods.MAINTENANCE_SNAPSHOT,
                            SnapshotRequest.getDefaultInstance(),
                            SnapshotResponse.class)) {
                chunk.getBlob().writeTo(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Pauses the process, and copies the data directory to a path that does not exist yet. */
    public void copyDataTo(Path target) {
        signal("STOP");
        Shell.run("cp -a \"$1\" \"$2\"", dataDirectory(), target);
        signal("CONT");
    }

    /** Replaces the data directory of a stopped member, so that a power loss cannot undo the change. */
    public void replaceDataWith(Path source) {
        wipe();
        Shell.run("mv \"$1\" \"$2\"", source, dataDirectory());
        if (volume != null) {
            Shell.run("sync -f \"$1\"", volume.directory());
        }
    }

    /** Reports an exit that no fault justifies, a false report of divergence, and any {@code OutOfMemoryError}. */
    synchronized void checkProcess() {
        Incarnation running = process;
        boolean exited = running != null && !running.mayFail() && hasExited() && !hasExitedOnReplacedLog();
        for (String line : log.newLines()) {
            leaderTrouble.logged(toString(), line);
            if (line.contains("ready to serve client requests")) {
                journal.memberServed();
            } else if (line.contains("receiving the files of another member's store")) {
                journal.count("file transfers begun", 1);
            } else if (line.contains("installed the received files")) {
                journal.count("file transfers installed", 1);
            }
            journal.require(!line.contains("OutOfMemoryError"), () -> this + " ran out of memory: " + line);
            journal.require(
                    !line.contains(DIVERGED_ERROR) || anyMayDiverge.getAsBoolean(),
                    () -> this + " reports a healthy member as diverged: " + line);
        }
        if (!stale && hasExitedAsStale()) {
            journal.found(this + " is no copy at another address, but " + describeExit());
        } else if (!mayDiverge && hasExitedAsDiverged()) {
            journal.found(this + " shares the history of its peers, but " + describeExit());
        } else if (exited && hasRefusedFlags()) {
            journal.abort("the members do not start with these flags: " + describeExit());
        } else if (exited) {
            journal.found(describeExit());
        }
    }

    /** Returns true if the machine's first process ended with a usage or startup error before any member served. */
    private boolean hasRefusedFlags() {
        return starts == 1 && !journal.hasAnyMemberServed() && (exitCode() == 1 || exitCode() == 2);
    }

    /** Returns the exit code. The member must {@linkplain #hasExited have exited}. */
    int exitCode() {
        return process().orElseThrow().node().exitCode();
    }

    /** Returns the exit code and the last output. The member must {@linkplain #hasExited have exited}. */
    public String describeExit() {
        return this + " exited with code " + exitCode() + ". Its last output:\n" + log.tail();
    }

    /** Returns the last lines that the latest process has written. */
    public String lastOutput() {
        return log.tail();
    }

    /** Returns true if the last MiB of the latest process's output contains a text. */
    public boolean hasLogged(String text) {
        return log.contains(text);
    }

    /** Returns the response to a linearizable read, or empty if the member does not give one in time. */
    public Optional<RangeResponse> tryRead(String key, Duration timeout) {
        RangeRequest read =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return tryCall(EtcdMethods.KV_RANGE, read, RangeResponse.class, timeout);
    }

    /** Returns the response to a put that no checker knows of, or empty if the member does not give one in time. */
    public Optional<PutResponse> tryPut(String key, String value, Duration timeout) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        return tryCall(EtcdMethods.KV_PUT, put, PutResponse.class, timeout);
    }

    private <R extends Message> Optional<R> tryCall(
            EtcdMethods method, Message request, Class<R> response, Duration timeout) {
        try {
            return process().map(running -> running.call(null, timeout, method, request, response));
        } catch (StatusRuntimeException e) {
            journal.history(this + ": " + method + " failed: " + e.getMessage());
            return Optional.empty();
        }
    }

    MemberLog log() {
        return log;
    }

    NodeSpec spec() {
        return spec;
    }

    public String peerUrl() {
        return url(spec.ports().peer());
    }

    /** Ends the process and unmounts the volume. A process that waits for a frozen volume could not be killed. */
    void close() {
        process().ifPresent(running -> {
            running.setMayFail(true);
            running.node().killWithoutWaiting();
        });
        if (volume != null) {
            volume.thaw();
        }
        kill();
        if (volume != null) {
            volume.close();
        }
    }

    /** Checks the process for the last time, and returns it for the caller to end. */
    private Optional<Incarnation> release() {
        allowProcessToFail();
        Optional<Incarnation> released = process();
        process = null;
        return released;
    }

    private String url(int port) {
        return (tls == null ? "http://" : "https://") + address + ":" + port;
    }

    @Override
    public String toString() {
        return "m" + host;
    }
}
