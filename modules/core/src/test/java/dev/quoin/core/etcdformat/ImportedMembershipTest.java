package dev.quoin.core.etcdformat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.EtcdJson;
import dev.quoin.core.store.Keys;
import dev.quoin.etcd.files.wal.EtcdWalWriter;
import dev.quoin.protocol.internal.Metadata;
import dev.quoin.protocol.raft.ConfChange;
import dev.quoin.protocol.raft.ConfChangeType;
import dev.quoin.protocol.raft.ConfState;
import dev.quoin.protocol.raft.Entry;
import dev.quoin.protocol.raft.EntryType;
import dev.quoin.protocol.raft.HardState;
import dev.quoin.protocol.raft.SnapshotMetadata;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.wal.Snapshot;
import dev.quoin.protocol.wal.SnapshotFile;
import dev.quoin.testkit.host.SimHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An imported member has the membership that etcd would start with, even if etcd's files contradict each other. */
class ImportedMembershipTest {
    /** The index of the snapshot that a restore to three members writes. */
    private static final long RESTORED = 3;

    private static final Set<Long> THREE = Set.of(1L, 2L, 3L);

    @TempDir
    Path directory;

    private final SmallBucket members = new SmallBucket(EtcdBuckets.MEMBERS);
    private final SmallBucket removed = new SmallBucket(EtcdBuckets.MEMBERS_REMOVED);
    private final SmallBucket meta = new SmallBucket(EtcdBuckets.META);
    private final StorageBackend backend = RandomStore.backend();
    private Path snap;
    private Path wal;

    @BeforeEach
    void createDirectories() throws IOException {
        snap = Files.createDirectories(directory.resolve("member").resolve("snap"));
        wal = Files.createDirectories(directory.resolve("member").resolve("wal"));
    }

    /** The backup was taken either on member 1 itself, or on a member on another machine (ID 9). */
    @ParameterizedTest
    @ValueSource(longs = {1, 9})
    void ignoresVotersOfBackupAfterRestore(long backupVoter) throws IOException {
        storeVoters(1, 2, 3);
        storeConfState(Set.of(backupVoter));
        writeLog(RESTORED);
        assertImported(importAt(RESTORED), THREE, Set.of());
    }

    @Test
    void dropsMemberThatOnlyTheDatabaseLists() throws IOException {
        storeVoters(1, 2, 3, 9);
        writeLog(RESTORED);
        assertImported(importAt(RESTORED), THREE, Set.of());
    }

    @Test
    void usesMembersBucketOfEtcd37() throws IOException {
        storeVoters(1, 2, 3, 9);
        storeConfState(THREE);
        meta.put(EtcdBuckets.STORAGE_VERSION, EtcdBuckets.name("3.7.0"));
        writeLog(RESTORED);
        assertImported(importAt(RESTORED), Set.of(1L, 2L, 3L, 9L), Set.of());
    }

    @Test
    void keepsPromotionThatTheMembersBucketMissed() throws IOException {
        storeVoters(1, 2, 3);
        store(member(4, true));
        storeConfState(Set.of(1L, 2L, 3L, 4L));
        writeLog(5, addition(4, member(4, true)), promotion(5, 4));
        assertImported(importAt(5), Set.of(1L, 2L, 3L, 4L), Set.of());
    }

    @Test
    void replaysAppliedChangesAndSkipsRejectedAddition() throws IOException {
        storeVoters(1, 2);
        store(member(4, true));
        storeRemoved(3);
        writeLog(6, addition(4, member(4, true)), addition(5, member(5, true)), removal(6, 3));
        assertImported(importAt(6), Set.of(1L, 2L), Set.of(4L));
        try (ReadView view = backend.openView()) {
            assertThat(ClusterTable.removed(view)).containsExactly(3L);
        }
    }

    @Test
    void ignoresOverwrittenChange() throws IOException {
        storeVoters(1, 2, 3);
        writeLog(4, removal(4, 3), emptyEntry(4));
        assertImported(importAt(4), THREE, Set.of());
    }

    /**
     * etcd can save the confState of a membership change before it saves the change itself. The change is at index 4,
     * so it is uncommitted if {@code commit} is 3, and committed if {@code commit} is 4.
     */
    @ParameterizedTest
    @ValueSource(longs = {3, 4})
    void leavesUnappliedChangeInTheLog(long commit) throws IOException {
        storeVoters(1, 2, 3);
        storeConfState(Set.of(1L, 2L));
        writeLog(commit, removal(4, 3));
        LogSeed seed = importAt(RESTORED);
        assertImported(seed, THREE, Set.of());
        assertThat(seed.commit()).isEqualTo(commit);
        assertThat(indexes(seed)).containsExactly(4L);
    }

    @Test
    void doesNotMarkCurrentMemberAsRemoved() throws IOException {
        storeVoters(1, 2, 3);
        storeRemoved(2);
        writeLog(RESTORED);
        assertImported(importAt(RESTORED), THREE, Set.of());
        try (ReadView view = backend.openView()) {
            assertThat(ClusterTable.removed(view)).isEmpty();
        }
    }

    @Test
    void readsVotersFromSnapFileOfEtcd34() throws IOException {
        storeVoters(1, 2, 3, 9);
        try (EtcdWalWriter log = log()) {
            log.snapshot(Snapshot.newBuilder().setIndex(RESTORED).setTerm(1).build());
            log.state(HardState.newBuilder().setTerm(1).setCommit(RESTORED).build());
        }
        ByteString data = dev.quoin.protocol.raft.Snapshot.newBuilder()
                .setMetadata(SnapshotMetadata.newBuilder()
                        .setConfState(ConfState.newBuilder().addAllVoters(THREE)))
                .build()
                .toByteString();
        CRC32C crc = new CRC32C();
        crc.update(data.toByteArray());
        Files.write(
                snap.resolve("0000000000000001-0000000000000003.snap"),
                SnapshotFile.newBuilder()
                        .setCrc((int) crc.getValue())
                        .setData(data)
                        .build()
                        .toByteArray());
        assertImported(importAt(RESTORED), THREE, Set.of());
    }

    @Test
    void refusesDatabaseThatLacksAVoter() throws IOException {
        storeVoters(1, 2);
        writeLog(RESTORED);
        assertThatThrownBy(() -> importAt(RESTORED))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("has no member 3");
    }

    @Test
    void takesConfigurationOfReceivedSnapshotFromItsMessage() throws IOException {
        storeVoters(1, 2, 9);
        store(member(3, true));
        storeConfState(Set.of(1L));
        try (EtcdFile file = EtcdFile.open(writeDatabase(RESTORED), 0)) {
            EtcdSnapshot.install(
                    file, backend, new SnapshotMeta(RESTORED, 1, membership(THREE, Set.of())), bytes -> {});
        }
        assertStored(THREE, Set.of());
    }

    @Test
    void refusesToExportVotersThatDifferFromMembers() {
        try (WriteTxn txn = backend.begin()) {
            THREE.forEach(id -> ClusterTable.put(txn, member(id, false)));
            ClusterTable.configuration(txn, membership(Set.of(1L), Set.of()));
            txn.commit(RESTORED);
        }
        EtcdExport.Owner owner = new EtcdExport.Owner(new MemberIdentity(2, 1), 0);
        assertThatThrownBy(() -> EtcdExport.run(
                        backend, new EmptyLog(), owner, SimHost.alone(1).disk(), directory, "3.5.0", (bytes, of) -> {}))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Raft voters [1] differ from the voting members [1, 2, 3]");
    }

    /** Without the directory syncs, a power loss after a successful export could remove its files. */
    @Test
    void exportSyncsEachDirectoryAfterItsFiles() throws IOException {
        try (WriteTxn txn = backend.begin()) {
            THREE.forEach(id -> ClusterTable.put(txn, member(id, false)));
            ClusterTable.configuration(txn, membership(THREE, Set.of()));
            txn.commit(RESTORED);
        }
        EtcdExport.Owner owner = new EtcdExport.Owner(new MemberIdentity(2, 1), 0);
        Path events = directory.resolve("syncs.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            EtcdExport.run(
                    backend, new EmptyLog(), owner, SimHost.alone(1).disk(), directory, "3.5.0", (bytes, of) -> {});
            recording.dump(events);
        }
        assertThat(RecordingFile.readAllEvents(events).stream()
                        .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                        .map(event -> event.getString("path")))
                .containsSubsequence(snap.resolve("db").toString(), snap.toString(), wal.toString());
    }

    private static final class EmptyLog implements LogReader {
        @Override
        public long commitIndex() {
            return 0;
        }

        @Override
        public long term() {
            return 0;
        }

        @Override
        public long vote() {
            return 0;
        }

        @Override
        public void forEach(Consumer<LoggedEntry> visitor) {}

        @Override
        public Optional<ClusterException> damage() {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }

    private static Membership membership(Set<Long> voters, Set<Long> learners) {
        return new Membership(voters, learners, Set.of(), Set.of(), false);
    }

    private static Member member(long id, boolean learner) {
        return Member.newBuilder()
                .setID(id)
                .addPeerURLs("http://m" + id + ":2380")
                .setIsLearner(learner)
                .build();
    }

    private void store(Member member) {
        members.put(EtcdBuckets.name(Long.toHexString(member.getID())), EtcdJson.member(member));
    }

    private void storeVoters(long... ids) {
        for (long id : ids) {
            store(member(id, false));
        }
    }

    private void storeRemoved(long id) {
        removed.put(EtcdBuckets.name(Long.toHexString(id)), EtcdBuckets.REMOVED);
    }

    private void storeConfState(Set<Long> voters) {
        meta.put(EtcdBuckets.CONF_STATE, EtcdJson.configuration(membership(voters, Set.of())));
    }

    private static Entry emptyEntry(long index) {
        return Entry.newBuilder()
                .setType(EntryType.EntryNormal)
                .setIndex(index)
                .setTerm(1)
                .build();
    }

    private static Entry change(long index, ConfChangeType type, long id, byte[] context) {
        return emptyEntry(index).toBuilder()
                .setType(EntryType.EntryConfChange)
                .setData(ConfChange.newBuilder()
                        .setType(type)
                        .setNodeId(id)
                        .setContext(ByteString.copyFrom(context))
                        .build()
                        .toByteString())
                .build();
    }

    private static Entry addition(long index, Member member) {
        ConfChangeType type =
                member.getIsLearner() ? ConfChangeType.ConfChangeAddLearnerNode : ConfChangeType.ConfChangeAddNode;
        return change(index, type, member.getID(), EtcdJson.memberChange(member, false));
    }

    private static Entry promotion(long index, long id) {
        return change(index, ConfChangeType.ConfChangeAddNode, id, EtcdJson.memberChange(member(id, false), true));
    }

    private static Entry removal(long index, long id) {
        return change(index, ConfChangeType.ConfChangeRemoveNode, id, Keys.EMPTY);
    }

    private EtcdWalWriter log() throws IOException {
        return new EtcdWalWriter(
                wal, Metadata.newBuilder().setNodeID(1).setClusterID(2).build());
    }

    /** Writes the WAL that etcdutl creates for members 1 to 3, followed by more entries. */
    private void writeLog(long commit, Entry... later) throws IOException {
        try (EtcdWalWriter log = log()) {
            for (long id = 1; id <= RESTORED; id++) {
                log.entry(addition(id, member(id, false)));
            }
            log.state(HardState.newBuilder().setTerm(1).setCommit(RESTORED).build());
            log.snapshot(Snapshot.newBuilder()
                    .setIndex(RESTORED)
                    .setTerm(1)
                    .setConfState(ConfState.newBuilder().addAllVoters(THREE))
                    .build());
            for (Entry entry : later) {
                log.entry(entry);
            }
            log.state(HardState.newBuilder().setTerm(1).setCommit(commit).build());
        }
    }

    private Path writeDatabase(long consistentIndex) throws IOException {
        Path file = snap.resolve("db");
        meta.put(EtcdBuckets.CONSISTENT_INDEX, Keys.ofLong(consistentIndex));
        EtcdFixture.writeDatabase(file, new SmallBucket(EtcdBuckets.KEY), meta, members, removed);
        return file;
    }

    private LogSeed importAt(long consistentIndex) throws IOException {
        writeDatabase(consistentIndex);
        try (EtcdDirectory etcd = EtcdDirectory.open(directory, null)) {
            return Restored.takeOver(etcd, backend, bytes -> {});
        }
    }

    private static List<Long> indexes(LogSeed seed) {
        List<Long> indexes = new ArrayList<>();
        seed.entries().forEachRemaining(entry -> indexes.add(entry.index()));
        return indexes;
    }

    private void assertImported(LogSeed seed, Set<Long> voters, Set<Long> learners) {
        assertThat(seed.state().membership()).isEqualTo(membership(voters, learners));
        assertStored(voters, learners);
    }

    private void assertStored(Set<Long> voters, Set<Long> learners) {
        List<Member> expected = new ArrayList<>();
        voters.forEach(id -> expected.add(member(id, false)));
        learners.forEach(id -> expected.add(member(id, true)));
        try (ReadView view = backend.openView()) {
            assertThat(ClusterTable.configuration(view)).isEqualTo(membership(voters, learners));
            assertThat(ClusterTable.members(view)).containsExactlyInAnyOrderElementsOf(expected);
        }
    }
}
