package dev.quoin.consensus.sharedlog.place;

import dev.quoin.api.host.Disk;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.MemberIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The file that stores a member's checkpoint. */
public final class CheckpointFile {
    private static final int MISMATCH_BYTES = Long.BYTES + Integer.BYTES;

    private final AtomicFile file;
    private final AtomicFile mismatch;
    private final AtomicFile tooShort;
    private final AtomicFile joinOnly;
    private final MemberIdentity identity;

    /** Refers to the checkpoint file in a member's directory. */
    public CheckpointFile(Disk disk, Path directory, MemberIdentity identity) {
        this.file = new AtomicFile(disk, directory, "place");
        this.mismatch = new AtomicFile(disk, directory, "mismatch");
        this.tooShort = new AtomicFile(disk, directory, "too-short");
        this.joinOnly = new AtomicFile(disk, directory, "join-only");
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
            Checkpoint found = load();
            if (found != null && (found.numbering().isKnown() || found.index() == applied)) {
                Checkpoint kept = found.upTo(applied);
                if (!kept.equals(found)) {
                    // If the log has lost a later claim, that claim must not take effect once the state passes its
                    // index.
                    save(kept);
                }
                return kept;
            }
            if (applied > 0 && found != null && found.index() > 0) {
                throw corrupt("belongs to a state at index " + found.index() + ", but this member's state is at index "
                        + applied);
            }
            if (applied > 0) {
                throw corrupt("has no position in the shared log, but the state has applied index " + applied);
            }
            Checkpoint fresh = Checkpoint.initial(0);
            save(fresh);
            return fresh;
        } catch (IOException e) {
            throw new ClusterException(Reason.IO, file.path() + ": " + e.getMessage(), e);
        }
    }

    private @Nullable Checkpoint load() throws IOException {
        ByteBuffer bytes = file.read();
        if (bytes == null) {
            return null;
        }
        CheckpointCodec.Owned owned = CheckpointCodec.decode(bytes);
        if (owned == null) {
            throw corrupt("is damaged");
        }
        if (!owned.identity().equals(identity)) {
            throw corrupt(
                    "belongs to member " + Long.toHexString(owned.identity().memberId()) + " of cluster "
                            + Long.toHexString(owned.identity().clusterId()));
        }
        return owned.checkpoint();
    }

    private ClusterException corrupt(String what) {
        return new ClusterException(Reason.CORRUPT, file.path() + " " + what);
    }

    /** Durably saves a checkpoint. Waits for free space if the volume is full. */
    public void save(Checkpoint checkpoint) throws IOException {
        file.write(CheckpointCodec.encode(new CheckpointCodec.Owned(identity, checkpoint)));
    }

    /** Returns the saved mismatch, or null. A damaged file counts as a mismatch that no log can resolve. */
    public @Nullable Mismatch mismatch() {
        try {
            ByteBuffer in = mismatch.read();
            if (in == null) {
                return null;
            }
            return in.remaining() == MISMATCH_BYTES
                    ? new Mismatch(Math.max(1, in.getLong()), in.getInt())
                    : new Mismatch(1, 0);
        } catch (IOException e) {
            throw new ClusterException(Reason.IO, mismatch.path() + ": " + e.getMessage(), e);
        }
    }

    /** Durably saves a mismatch, or deletes the saved one if the argument is null. */
    public void saveMismatch(@Nullable Mismatch found) throws IOException {
        if (found == null) {
            mismatch.delete();
        } else {
            mismatch.write(ByteBuffer.allocate(MISMATCH_BYTES)
                    .putLong(found.position())
                    .putInt(found.sum())
                    .flip());
        }
    }

    /** Returns true if the log has ended before the state, and has not been found to match it since. */
    public boolean wasTooShort() {
        return tooShort.exists();
    }

    /** Durably sets the result of {@link #wasTooShort}. */
    public void saveTooShort(boolean value) throws IOException {
        tooShort.setExists(value);
    }

    /** Returns true if the last recovery chose another member's state. */
    public boolean mayOnlyJoin() {
        return joinOnly.exists();
    }

    /** Durably sets the result of {@link #mayOnlyJoin}. */
    public void saveJoinOnly(boolean value) throws IOException {
        joinOnly.setExists(value);
    }
}
