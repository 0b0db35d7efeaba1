package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.http2.BlockingCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.load.Replay;
import dev.quoin.benchmarks.sample.DataSample;
import dev.quoin.benchmarks.server.ServerHome;
import dev.quoin.benchmarks.server.ServerSpec;
import dev.quoin.benchmarks.server.SnapshotFile;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.DefragmentRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prepares servers for a comparison on a user's snapshot. */
final class SnapshotSetup {
    private static final double MIB = 1 << 20;

    /** A member's preallocated log files and reserved space. */
    private static final long MEMBER_BYTES = 384L << 20;

    /** A store can need twice the size of its data, for half-filled pages or for sorting. */
    private static final int STORE_FACTOR = 2;

    private static final double MIN_SHARE_IN_USE = 0.9;
    private static final int WRITE_OVERHEAD_BYTES = 100;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);
    private static final Duration LEASE_TTL = Duration.ofDays(30);

    /** Flags that can store or serve keys or values outside the work directory. Servers also accept a single dash. */
    private static final Pattern EXPORTING_FLAG =
            Pattern.compile("(--?(?:data-dir|wal-dir|config-file|backup-url|log|postgres-url|audit-log|log-outputs"
                    + "|enable-distributed-tracing|[a-z0-9-]*listen-[a-z-]+))(?:=|$)");

    private final Plan plan;
    private final DataSample sample;
    private long lastProgress;

    SnapshotSetup(Plan plan, DataSample sample) {
        this.plan = plan;
        this.sample = sample;
    }

    /** Throws if a flag could expose the snapshot's data, or leave a copy that the run does not delete. */
    static void checkFlags(ServerSpec server) {
        for (String flag : server.flags()) {
            Matcher exporting = EXPORTING_FLAG.matcher(flag);
            if (exporting.lookingAt()) {
                throw new IllegalArgumentException("--snapshot and the flag " + exporting.group(1) + " of "
                        + server.label() + " cannot be combined: the snapshot's data must stay in --work-dir");
            }
        }
    }

    /** Throws unless every server has safe flags and a restore program, and all stores and logs fit on the disk. */
    void check(List<ServerSpec> servers) throws IOException {
        servers.forEach(SnapshotSetup::checkFlags);
        servers.forEach(SnapshotFile::restorer);
        double warmUpSeconds =
                Math.max(plan.warmUp().toMillis(), plan.maxWarmUp().toMillis()) / 1e3;
        double turns = 1 + plan.rounds() * (plan.profile() ? 2.0 : 1.0);
        double requests = warmUpSeconds * plan.shape().rate() + turns * plan.requests();
        double written = requests * plan.shape().writePercent() / 100 * (sample.meanWriteBytes() + WRITE_OVERHEAD_BYTES)
                + EngineRun.MAX_BYTES;
        int members = servers.size() * plan.members();
        double needed = members * (MEMBER_BYTES + STORE_FACTOR * (sample.fileBytes() + written) + written);
        long free = plan.folder().toFile().getUsableSpace();
        if (needed > free) {
            throw new IOException(String.format(
                    Locale.ROOT,
                    "not enough disk space in %s: the copies of the snapshot and their writes need about %,.0f MiB, "
                            + "but %,.0f MiB are free; choose another --work-dir, or fewer servers",
                    plan.folder(),
                    needed / MIB,
                    free / MIB));
        }
    }

    /** Creates the data directory of each member. */
    void restore(ServerHome home, Consumer<String> progress) throws IOException, InterruptedException {
        for (int member = 0; member < plan.members(); member++) {
            String step = "restoring the snapshot into member " + (member + 1) + " of " + plan.members();
            progress.accept(step);
            long begun = System.nanoTime();
            lastProgress = begun;
            new SnapshotFile(sample.file()).restore(home, member, _ -> {}, () -> {
                if (System.nanoTime() - lastProgress > PROGRESS_INTERVAL.toNanos()) {
                    lastProgress = System.nanoTime();
                    progress.accept(step + ", for "
                            + Duration.ofNanos(lastProgress - begun).toSeconds() + " s");
                }
            });
        }
    }

    /** Removes the snapshot's free pages, which etcd's restore copies and Quoin's omits. */
    static void defragment(ServerHome home, GrpcConnector connector, Consumer<String> progress)
            throws IOException, InterruptedException {
        for (InetSocketAddress member : home.clients()) {
            GrpcConnection connection = BlockingCall.await(connector.connect(member));
            try {
                StatusResponse status = StatusResponse.parseFrom(BlockingCall.make(
                        connection, EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance()));
                if (status.getDbSizeInUse() < MIN_SHARE_IN_USE * status.getDbSize()) {
                    progress.accept("defragmenting");
                    BlockingCall.make(
                            connection, EtcdMethods.MAINTENANCE_DEFRAGMENT, DefragmentRequest.getDefaultInstance());
                }
            } catch (IOException e) {
                throw new IOException("cannot defragment " + home.spec().label() + ": " + e.getMessage(), e);
            } finally {
                connection.close();
            }
        }
    }

    /** Clears the restored alarms, checks the server's revision, and returns its load. */
    Replay prepare(ServerHome home, GrpcConnector connector) throws IOException, InterruptedException {
        GrpcConnection connection =
                BlockingCall.await(connector.connect(home.clients().getFirst()));
        try {
            AlarmResponse alarms = AlarmResponse.parseFrom(
                    BlockingCall.make(connection, EtcdMethods.MAINTENANCE_ALARM, AlarmRequest.getDefaultInstance()));
            for (AlarmMember alarm : alarms.getAlarmsList()) {
                AlarmRequest disarm = AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.getMemberID())
                        .setAlarm(alarm.getAlarm())
                        .build();
                BlockingCall.make(connection, EtcdMethods.MAINTENANCE_ALARM, disarm);
            }
            LeaseGrantRequest grant =
                    LeaseGrantRequest.newBuilder().setTTL(LEASE_TTL.toSeconds()).build();
            LeaseGrantResponse lease =
                    LeaseGrantResponse.parseFrom(BlockingCall.make(connection, EtcdMethods.LEASE_GRANT, grant));
            long revision = lease.getHeader().getRevision();
            if (revision < sample.revision()) {
                throw new IOException("it is at revision " + revision + " instead of " + sample.revision());
            }
            return new Replay(sample, plan.shape(), lease.getID());
        } catch (IOException e) {
            throw new IOException(home.spec().label() + " does not serve the snapshot: " + e.getMessage(), e);
        } finally {
            connection.close();
        }
    }
}
