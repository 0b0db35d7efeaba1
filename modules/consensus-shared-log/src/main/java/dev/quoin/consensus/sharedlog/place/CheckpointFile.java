package dev.quoin.consensus.sharedlog.place;

import dev.quoin.api.host.Disk;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.MemberIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The files that store a member's checkpoint, and the last entry that it applied before a shutdown. */
public final class CheckpointFile {
    private final AtomicFile file;
    private final AtomicFile stopped;
    private final MemberIdentity identity;

    /** Refers to the checkpoint file in a member's directory. */
    public CheckpointFile(Disk disk, Path directory, MemberIdentity identity) {
        this.file = new AtomicFile(disk, directory, "place");
        this.stopped = new AtomicFile(disk, directory, "stopped");
        this.identity = identity;
    }

    /**
     * Reads the checkpoint, or creates one for a new member.
     *
     * @param applied the state's applied index
     * @throws ClusterException {@code CORRUPT} if the file is corrupt or belongs to another member, or if the member
     *     has applied entries but the file is missing; {@code IO} if disk access fails
     */
    public Checkpoint open(long applied) {
        try {
            Checkpoint found = load(file);
            if (found != null && (found.numbering().isKnown() || found.index() == applied)) {
                return afterShutdown(found.upTo(applied), applied);
            }
            if (applied > 0 && found != null && found.index() > 0) {
                throw corrupt(
                        file,
                        "belongs to a state at index " + found.index() + ", but this member's state is at index "
                                + applied);
            }
            if (applied > 0) {
                throw corrupt(file, "has no position in the shared log, but the state has applied index " + applied);
            }
            Checkpoint fresh = Checkpoint.initial(0);
            save(fresh);
            return fresh;
        } catch (IOException e) {
            throw new ClusterException(Reason.IO, file.path() + ": " + e.getMessage(), e);
        }
    }

    /** Advances a checkpoint to the last entry before a shutdown, if the state has kept exactly that entry. */
    private Checkpoint afterShutdown(Checkpoint found, long applied) throws IOException {
        Checkpoint last = load(stopped);
        if (last != null
                && last.index() == applied
                && applied > found.index()
                && last.numbering().equals(found.numbering())) {
            return found.durable(applied, last.position(), last.sum());
        }
        stopped.delete();
        return found;
    }

    private @Nullable Checkpoint load(AtomicFile file) throws IOException {
        ByteBuffer bytes = file.read();
        if (bytes == null) {
            return null;
        }
        CheckpointCodec.Owned owned = CheckpointCodec.decode(bytes);
        if (owned == null) {
            throw corrupt(file, "is damaged");
        }
        if (!owned.identity().equals(identity)) {
            throw corrupt(
                    file,
                    "belongs to member " + Long.toHexString(owned.identity().memberId()) + " of cluster "
                            + Long.toHexString(owned.identity().clusterId()));
        }
        return owned.checkpoint();
    }

    private static ClusterException corrupt(AtomicFile file, String what) {
        return new ClusterException(Reason.CORRUPT, file.path() + " " + what);
    }

    /** Durably saves a checkpoint. Waits for free space if the volume is full. */
    public void save(Checkpoint checkpoint) throws IOException {
        file.write(CheckpointCodec.encode(new CheckpointCodec.Owned(identity, checkpoint)));
    }

    /** Saves a checkpoint that takes effect at the next start, if its state has become durable by then. */
    public void saveAtShutdown(Checkpoint checkpoint) throws IOException {
        stopped.replace(CheckpointCodec.encode(new CheckpointCodec.Owned(identity, checkpoint)));
    }
}
