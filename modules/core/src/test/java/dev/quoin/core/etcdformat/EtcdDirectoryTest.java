package dev.quoin.core.etcdformat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.DirectoryIdField;
import dev.quoin.core.lease.LeaseTable;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.etcd.files.bbolt.BboltException;
import dev.quoin.etcd.files.bbolt.BboltStream;
import dev.quoin.etcd.files.wal.EtcdWalWriter;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.internal.Metadata;
import dev.quoin.protocol.membership.ClusterMemberAttrSetRequest;
import dev.quoin.protocol.membership.ClusterVersionSetRequest;
import dev.quoin.protocol.raft.Entry;
import dev.quoin.protocol.raft.EntryType;
import dev.quoin.protocol.raft.HardState;
import dev.quoin.protocol.wal.Snapshot;
import dev.quoin.testkit.host.SimHost;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests etcd data directories whose log does not start at index 1. This is the case if the directory was exported, or
 * if its member received a snapshot.
 */
class EtcdDirectoryTest {
    private static final int OWN = 20;
    private static final int RECEIVED = 100;
    private static final long MEMBER = 0xF00DL;

    @TempDir
    Path directory;

    private Path snap;
    private Path wal;

    @BeforeEach
    void createDirectories() throws IOException {
        snap = Files.createDirectories(directory.resolve("member").resolve("snap"));
        wal = Files.createDirectories(directory.resolve("member").resolve("wal"));
    }

    private static void database(Path file, int entries) throws IOException {
        database(file, entries, 0);
    }

    /**
     * Writes a database.
     *
     * @param directoryId the ID of the exported directory, or 0 for an etcd directory
     */
    private static void database(Path file, int entries, long directoryId) throws IOException {
        database(file, entries, directoryId, "3.7.0");
    }

    private static void database(Path file, int entries, long directoryId, String version) throws IOException {
        RandomStore made = new RandomStore(entries);
        made.change(entries - 1);
        made.environment();
        Store.Pinned pinned = made.store().pin();
        try (StoreView view = pinned.view();
                BboltStream stream =
                        new BboltStream(new EtcdView(view, new EtcdView.Position(pinned.appliedIndex(), 3), version)
                                .directoryIds(DirectoryIds.row(view.backend(), MEMBER, directoryId))
                                .buckets());
                FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (ByteBuffer chunk = stream.next(); chunk != null; chunk = stream.next()) {
                out.write(chunk);
            }
        }
    }

    private EtcdWalWriter log() throws IOException {
        return new EtcdWalWriter(
                wal, Metadata.newBuilder().setNodeID(1).setClusterID(2).build());
    }

    private static void entries(EtcdWalWriter log, long from, long to, long term) throws IOException {
        for (long index = from; index <= to; index++) {
            log.entry(Entry.newBuilder()
                    .setType(EntryType.EntryNormal)
                    .setIndex(index)
                    .setTerm(term)
                    .build());
        }
    }

    private static Snapshot snapshot(long index, long term) {
        return Snapshot.newBuilder().setIndex(index).setTerm(term).build();
    }

    private static HardState committed(long index, long term) {
        return HardState.newBuilder().setCommit(index).setTerm(term).build();
    }

    /** Returns the term and index of the imported state, followed by the term and index of each later entry. */
    private List<String> begins() throws IOException {
        try (EtcdDirectory etcd = EtcdDirectory.open(directory, null)) {
            LogSeed seed = Restored.takeOver(etcd, RandomStore.backend(), bytes -> {});
            List<String> found = new ArrayList<>();
            found.add(seed.state().term() + ":" + seed.state().index());
            seed.entries().forEachRemaining(entry -> found.add(entry.term() + ":" + entry.index()));
            assertThat(found.getLast()).endsWith(":" + etcd.lastIndex());
            return found;
        }
    }

    /** As in an exported directory, the log holds only entries that the database has not applied. */
    @Test
    void importsLogThatStartsAtDatabaseIndex() throws IOException {
        database(snap.resolve("db"), OWN);
        try (EtcdWalWriter log = log()) {
            log.snapshot(snapshot(OWN, 3));
            log.state(committed(OWN, 3));
        }
        assertThat(begins()).containsExactly("3:20");
    }

    @Test
    void importsEntriesAfterDatabaseIndex() throws IOException {
        database(snap.resolve("db"), OWN);
        try (EtcdWalWriter log = log()) {
            log.snapshot(snapshot(OWN, 3));
            entries(log, OWN + 1, OWN + 2, 4);
            log.state(committed(OWN + 1, 4));
        }
        assertThat(begins()).containsExactly("3:20", "4:21", "4:22");
    }

    /**
     * With --force-new-cluster, or under a new leader, etcd may replace uncommitted entries with a smaller number of
     * new entries.
     */
    @Test
    void omitsEntriesThatEtcdDiscarded() throws IOException {
        database(snap.resolve("db"), OWN);
        try (EtcdWalWriter log = log()) {
            entries(log, 1, OWN + 5, 2);
            log.state(committed(OWN - 3, 2));
            entries(log, OWN - 2, OWN - 1, 2);
            entries(log, OWN, OWN, 3);
            log.state(committed(OWN, 3));
        }
        assertThat(begins()).containsExactly("3:20");
    }

    /** The member stopped after it received a snapshot and before the snapshot replaced its database. */
    @Test
    void usesReceivedSnapshotThatIsCommitted() throws IOException {
        database(snap.resolve("db"), OWN);
        database(snap.resolve("%016x.snap.db".formatted(RECEIVED)), RECEIVED);
        try (EtcdWalWriter log = log()) {
            entries(log, 1, RECEIVED + 5, 3);
            log.state(committed(OWN, 3));
            log.snapshot(snapshot(RECEIVED, 5));
            log.state(committed(RECEIVED, 5));
            entries(log, RECEIVED + 1, RECEIVED + 1, 5);
        }
        assertThat(begins()).containsExactly("5:100", "5:101");
    }

    /** As in etcd, the member continues from its own database if the log does not show the snapshot as committed. */
    @Test
    void ignoresReceivedSnapshotThatIsNotCommitted() throws IOException {
        database(snap.resolve("db"), OWN);
        database(snap.resolve("%016x.snap.db".formatted(RECEIVED)), RECEIVED);
        try (EtcdWalWriter log = log()) {
            entries(log, 1, OWN + 1, 3);
            log.state(committed(OWN, 3));
            log.snapshot(snapshot(RECEIVED, 5));
        }
        assertThat(begins()).containsExactly("3:20", "3:21");
    }

    @Test
    void failsIfReceivedSnapshotIsMissing() throws IOException {
        database(snap.resolve("db"), OWN);
        try (EtcdWalWriter log = log()) {
            entries(log, 1, OWN, 3);
            log.snapshot(snapshot(RECEIVED, 5));
            log.state(committed(RECEIVED, 5));
        }
        assertThatThrownBy(() -> EtcdDirectory.open(directory, null))
                .isInstanceOf(BboltException.class)
                .hasMessageContaining("has applied entries up to 20, expected 100 according to the WAL");
    }

    @Test
    void saysHowToRecoverIfDatabaseIsAheadOfLog() throws IOException {
        database(snap.resolve("db"), OWN);
        try (EtcdWalWriter log = log()) {
            entries(log, 1, OWN - 1, 3);
            log.state(committed(OWN - 1, 3));
        }
        assertThatThrownBy(() -> EtcdDirectory.open(directory, null))
                .hasMessageContainingAll(
                        "ends at entry 19", "start etcd once in its cluster", "restore " + snap.resolve("db"));
    }

    /** Imports a database and a request that sets the version, and returns the two versions after the import. */
    private List<String> importedVersions(String stored, String logged) throws IOException {
        database(snap.resolve("db"), OWN, 0, stored);
        try (EtcdWalWriter log = log()) {
            log.snapshot(snapshot(OWN, 3));
            log.entry(Entry.newBuilder()
                    .setType(EntryType.EntryNormal)
                    .setIndex(OWN + 1)
                    .setTerm(3)
                    .setData(InternalRaftRequest.newBuilder()
                            .setClusterVersionSet(
                                    ClusterVersionSetRequest.newBuilder().setVer(logged))
                            .build()
                            .toByteString())
                    .build());
            log.state(committed(OWN + 1, 3));
        }
        StorageBackend store = RandomStore.backend();
        try (EtcdDirectory etcd = EtcdDirectory.open(directory, null)) {
            LoggedEntry entry =
                    Restored.takeOver(etcd, store, bytes -> {}).entries().next();
            try (ReadView view = store.openView()) {
                return List.of(
                        String.valueOf(ClusterTable.version(view)),
                        InternalRaftRequest.parseFrom(entry.data())
                                .getClusterVersionSet()
                                .getVer());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"3.5.0, 3.5.0", "3.7.0, 3.7.0", "3.8.0, 3.7.0"})
    void storesVersionThatMembersServe(String source, String stored) throws IOException {
        assertThat(importedVersions(source, source)).containsExactly(stored, stored);
    }

    @ParameterizedTest
    @CsvSource({"3.9.0, 3.8.0, 3.9", "3.8.0, 3.9.0, 3.9", "3.10.0, 3.8.0, 3.10", "4.0.0, 4.0.0, 4.0"})
    void refusesVersionAfterEtcd38(String stored, String logged, String named) {
        assertThatThrownBy(() -> importedVersions(stored, logged))
                .hasMessageContainingAll("has data of etcd " + named + ",", "downgrade the etcd cluster to 3.8");
    }

    /**
     * Imports the directory, and returns two data directory IDs. The first is the member's ID in the imported store.
     * The second is the ID in the only log entry that follows the database's index.
     */
    private List<Long> directoryIds(long told) throws IOException {
        ClusterMemberAttrSetRequest request =
                ClusterMemberAttrSetRequest.newBuilder().setMemberID(MEMBER).build();
        try (EtcdWalWriter log = log()) {
            log.snapshot(snapshot(OWN, 3));
            log.entry(Entry.newBuilder()
                    .setType(EntryType.EntryNormal)
                    .setIndex(OWN + 1)
                    .setTerm(3)
                    .setData(InternalRaftRequest.newBuilder()
                            .setClusterMemberAttrSet(told == 0 ? request : DirectoryIdField.with(request, told))
                            .build()
                            .toByteString())
                    .build());
            log.state(committed(OWN + 1, 3));
        }
        StorageBackend store = RandomStore.backend();
        try (EtcdDirectory etcd = EtcdDirectory.open(directory, null)) {
            LoggedEntry entry =
                    Restored.takeOver(etcd, store, bytes -> {}).entries().next();
            try (ReadView view = store.openView()) {
                return List.of(
                        ClusterTable.directoryId(view, MEMBER),
                        DirectoryIdField.of(
                                InternalRaftRequest.parseFrom(entry.data()).getClusterMemberAttrSet()));
            }
        }
    }

    /**
     * Peers identify a member by its directory ID, so the ID must survive an export and a later import. In between,
     * etcd may run on the exported directory and publish the member's name without the ID.
     */
    @Test
    void reimportedMemberKeepsDirectoryId() throws IOException {
        database(snap.resolve("db"), OWN, 77);
        assertThat(directoryIds(0)).containsExactly(77L, 77L);
    }

    @Test
    void treatsDirectoryWithoutIdAsNew() throws IOException {
        database(snap.resolve("db"), OWN);
        assertThat(directoryIds(55)).containsExactly(0L, 0L);
    }

    /** A local snapshot is in the middle of the log, which continues after it. */
    @Test
    void keepsLogAfterLocalSnapshot() throws IOException {
        database(snap.resolve("db"), OWN);
        try (EtcdWalWriter log = log()) {
            entries(log, 1, OWN + 2, 3);
            log.state(committed(OWN + 1, 3));
            log.snapshot(snapshot(OWN - 5, 3));
            entries(log, OWN + 3, OWN + 3, 3);
        }
        assertThat(begins()).containsExactly("3:20", "3:21", "3:22", "3:23");
    }

    @Test
    void exportOmitsLeaseCheckpoints() throws IOException {
        RandomStore made = new RandomStore(1);
        made.environment();
        EtcdExport.Owner owner = new EtcdExport.Owner(new MemberIdentity(2, MEMBER), 0);
        EtcdExport.run(
                made.store().backend(),
                new EmptyLog(1, 3, 0),
                owner,
                SimHost.alone(1).disk(),
                directory,
                "3.6.0",
                (bytes, of) -> {});
        StorageBackend imported = RandomStore.backend();
        try (EtcdDirectory etcd = EtcdDirectory.open(directory, null)) {
            Restored.takeOver(etcd, imported, bytes -> {});
        }
        try (ReadView view = imported.openView()) {
            assertThat(LeaseTable.find(view, 2)).isEqualTo(new LeaseTable.Row(2, 120, 0));
        }
    }

    @Test
    void exportedMemberKeepsDirectoryIdAfterEtcdReplacesItsDatabase() throws IOException {
        RandomStore made = new RandomStore(1);
        made.environment();
        EtcdExport.Owner owner = new EtcdExport.Owner(new MemberIdentity(2, MEMBER), 77);
        EtcdExport.run(
                made.store().backend(),
                new EmptyLog(1, 3, 0),
                owner,
                SimHost.alone(1).disk(),
                directory,
                "3.6.0",
                (bytes, of) -> {});
        Files.delete(snap.resolve("db"));
        database(snap.resolve("db"), 1);

        StorageBackend imported = RandomStore.backend();
        try (EtcdDirectory etcd = EtcdDirectory.open(directory, null)) {
            Restored.takeOver(etcd, imported, bytes -> {});
        }

        try (ReadView view = imported.openView()) {
            assertThat(ClusterTable.directoryId(view, MEMBER)).isEqualTo(77);
        }
    }

    private record EmptyLog(long commitIndex, long term, long vote) implements LogReader {
        @Override
        public void forEach(Consumer<LoggedEntry> visitor) {}

        @Override
        public Optional<ClusterException> damage() {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }
}
