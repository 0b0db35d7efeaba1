package dev.quoin.tests.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ProcessMemory;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.Table;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends a snapshot from an etcd leader to a Quoin member, and the reverse. Requires etcd.
 *
 * <p>{@code -Dquoin.mixedsnapshot.megabytes=1024} sets the data size.
 */
class MixedSnapshotIT {
    private static final int MEGABYTES = Integer.getInteger("quoin.mixedsnapshot.megabytes", 16);
    private static final Duration TIMEOUT = Duration.ofSeconds(60 + MEGABYTES / 4);
    /** The number of retained log entries, small enough that a stopped member soon needs a snapshot. */
    private static final int LOG_ENTRIES = 100;

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void installsSnapshotFromOtherImplementation(ServerProgram.Kind sending) {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        Peer peer = Peer.require();
        ServerProgram etcd = peer.server();
        ServerProgram quoin = ServerProgram.underTest();
        boolean toEtcd = sending == ServerProgram.Kind.QUOIN;
        List<ServerProgram> programs = toEtcd ? List.of(quoin, quoin, etcd) : List.of(etcd, etcd, quoin);
        try (Members members = Members.initialMembers(directory, programs)
                .each(spec -> spec.flag("--snapshot-count", Integer.toString(LOG_ENTRIES))
                        .flag(peer.flag("--snapshot-catchup-entries"), Integer.toString(LOG_ENTRIES))
                        .flag("--quota-backend-bytes", Long.toString(8L << 30)))
                .start()) {
            Member receiver = members.get(2);
            receiver.stop();
            Member sender = members.leader();
            long revision = fill(sender);
            members.awaitRevision(revision);
            measure(sender, receiver, revision);
            members.requireEqualHashes(revision);
        }
    }

    private static long fill(Member leader) {
        try (MemberClient client = leader.client()) {
            BulkData.put(client, MEGABYTES);
            for (int i = 0; i < 3 * LOG_ENTRIES; i++) {
                client.put("after", Integer.toString(i));
            }
            return client.revision();
        }
    }

    private static void measure(Member sender, Member receiver, long revision) {
        ProcessMemory memory = new ProcessMemory(sender.node());
        long before = memory.residentMib();
        memory.resetPeak();
        long begun = System.nanoTime();
        receiver.launch();
        receiver.awaitReady(TIMEOUT);
        Eventually.until(receiver + " catches up", TIMEOUT, () -> receiver.revision() >= revision);
        long millis = (System.nanoTime() - begun) / 1_000_000;
        Table table = new Table("from", "to", "ms", "sender before [MiB]", "its peak", "peak of the receiver");
        table.row(
                sender.spec().program().kind().toString(),
                receiver.spec().program().kind().toString(),
                Long.toString(millis),
                Long.toString(before),
                Long.toString(memory.peakMib()),
                Long.toString(new ProcessMemory(receiver.node()).peakMib()));
        table.print(MEGABYTES + " MB by snapshot");
    }
}
