package dev.quoin.core.etcdformat;

import com.google.protobuf.ByteString;
import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.host.Disk;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.support.Fsync;
import dev.quoin.api.support.PrivateFiles;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.StoredMembership;
import dev.quoin.core.store.RecoveryMark;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.etcd.files.bbolt.BboltStream;
import dev.quoin.etcd.files.wal.EtcdWalWriter;
import dev.quoin.protocol.internal.Metadata;
import dev.quoin.protocol.raft.ConfState;
import dev.quoin.protocol.raft.HardState;
import dev.quoin.protocol.raft.SnapshotMetadata;
import dev.quoin.protocol.wal.Snapshot;
import dev.quoin.protocol.wal.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * Exports a member's data as an etcd data directory: the state becomes the database, and the later log entries become
 * the WAL. The member ID and cluster ID are preserved.
 */
public final class EtcdExport {
    private final StoreView view;
    private final EtcdView.Position position;
    private final LogReader log;
    private final Owner owner;
    private final String version;

    private EtcdExport(Store.Pinned pinned, LogReader log, Owner owner, String version) {
        this.view = pinned.view();
        this.position = new EtcdView.Position(pinned.appliedIndex(), view.term());
        this.log = log;
        this.owner = owner;
        this.version = version;
    }

    /**
     * The member whose data is exported.
     *
     * @param directoryId the data directory ID, or 0 if there is none
     */
    public record Owner(MemberIdentity identity, long directoryId) {}

    /**
     * Writes a data directory.
     *
     * @param disk holds scratch files in the target directory
     * @param directory the empty target directory
     * @param version the lowest etcd version that must be able to start from the directory, such as 3.6.0
     * @param progress receives the bytes written and the total size
     */
    public static void run(
            StorageBackend backend,
            LogReader log,
            Owner owner,
            Disk disk,
            Path directory,
            String version,
            Progress progress)
            throws IOException {
        Store.Pinned pinned = Store.open(backend).sortIn(disk, directory).pin();
        try (StoreView view = pinned.view()) {
            String conflict = StoredMembership.conflict(view.backend());
            if (conflict != null) {
                throw new IOException(conflict);
            }
            if (RecoveryMark.read(view.backend()) != RecoveryMark.NONE) {
                throw new IOException("the data was recovered, but its revision has not been raised yet, which etcd"
                        + " cannot do: start the cluster once, or restore it with --bump-revision");
            }
            EtcdExport export = new EtcdExport(pinned, log, owner, version);
            Path snap =
                    PrivateFiles.createDirectories(directory.resolve("member").resolve("snap"));
            Path wal =
                    PrivateFiles.createDirectories(directory.resolve("member").resolve("wal"));
            export.database(snap.resolve("db"), progress);
            if (export.position.index() > 0) {
                export.snapshot(snap);
            }
            export.log(wal);
            Fsync.directory(snap);
            Fsync.directory(wal);
        }
    }

    /** Receives the progress of an export. */
    public interface Progress {
        /** Reports the bytes written and the total size. */
        void at(long bytes, long of);
    }

    private void database(Path file, Progress progress) throws IOException {
        byte[] directoryIds = DirectoryIds.row(view.backend(), owner.identity().memberId(), owner.directoryId());
        try (BboltStream stream = new BboltStream(new EtcdView(view, position, version)
                        .directoryIds(directoryIds)
                        .withoutCheckpoints()
                        .buckets());
                FileChannel out = PrivateFiles.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long written = 0;
            for (ByteBuffer chunk = stream.next(); chunk != null; chunk = stream.next()) {
                written += chunk.remaining();
                while (chunk.hasRemaining()) {
                    out.write(chunk);
                }
                progress.at(written, stream.size());
            }
            out.force(true);
        }
    }

    private ConfState configuration() {
        Membership membership = ClusterTable.configuration(view.backend());
        return ConfState.newBuilder()
                .addAllVoters(membership.voters().stream().sorted().toList())
                .addAllLearners(membership.learners().stream().sorted().toList())
                .addAllVotersOutgoing(
                        membership.outgoingVoters().stream().sorted().toList())
                .addAllLearnersNext(membership.nextLearners().stream().sorted().toList())
                .setAutoLeave(membership.autoLeave())
                .build();
    }

    private void snapshot(Path snap) throws IOException {
        ByteString data = dev.quoin.protocol.raft.Snapshot.newBuilder()
                .setData(ByteString.copyFrom(V2Store.of(view.backend(), position.index(), version)))
                .setMetadata(SnapshotMetadata.newBuilder()
                        .setConfState(configuration())
                        .setIndex(position.index())
                        .setTerm(position.term()))
                .build()
                .toByteString();
        CRC32C crc = new CRC32C();
        crc.update(data.asReadOnlyByteBuffer());
        byte[] content = SnapshotFile.newBuilder()
                .setCrc((int) crc.getValue())
                .setData(data)
                .build()
                .toByteArray();
        Path file = snap.resolve("%016x-%016x.snap".formatted(position.term(), position.index()));
        try (FileChannel out = PrivateFiles.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            out.write(ByteBuffer.wrap(content));
            out.force(true);
        }
    }

    private void log(Path wal) throws IOException {
        Metadata.Builder ids = Metadata.newBuilder()
                .setNodeID(owner.identity().memberId())
                .setClusterID(owner.identity().clusterId());
        if (owner.directoryId() != 0) {
            // A snapshot from a peer replaces etcd's database, but etcd copies this record into every WAL file.
            PrivateFields.fixed64(ids, owner.directoryId());
        }
        try (EtcdWalWriter out = new EtcdWalWriter(wal, ids.build())) {
            if (position.index() > 0) {
                out.snapshot(Snapshot.newBuilder()
                        .setIndex(position.index())
                        .setTerm(position.term())
                        .setConfState(configuration())
                        .build());
            }
            log.forEach(entry -> entry(out, entry));
            out.state(HardState.newBuilder()
                    .setTerm(Math.max(log.term(), position.term()))
                    .setVote(log.vote())
                    .setCommit(Math.max(log.commitIndex(), position.index()))
                    .build());
        } catch (UncheckedIOException e) {
            throw new IOException("cannot write to " + wal + ": " + e.getMessage(), e);
        }
    }

    private void entry(EtcdWalWriter out, LoggedEntry entry) {
        if (entry.index() > position.index()) {
            try {
                out.entry(EtcdEntries.toEtcd(entry, version));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
