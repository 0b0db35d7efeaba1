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

    private final AtomicFile file;
    private final AtomicFile binding;

    /** An earlier release wrote this file in place of {@link #tooShort}, if a record differed. */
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
        this.binding = new AtomicFile(disk, directory, "binding");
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
            if (found != null
                    && (found.numbering().isKnown() || found.numbering().isInitial(applied))) {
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

    /** Returns the saved checkpoint without changing it, or null if there is none. */
    public @Nullable Checkpoint load() throws IOException {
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

    /** Returns the saved binding, or null. */
    public @Nullable Binding binding() throws IOException {
        ByteBuffer bytes = binding.read();
        return bytes == null ? null : Binding.decode(bytes, binding.path());
    }

    /** Durably saves a binding. */
    public void saveBinding(Binding next) throws IOException {
        binding.write(next.encode());
    }

    /** Returns true if the log has lacked a record of the state, and has not been found to match it since. */
    public boolean wasContradicted() {
        return tooShort.exists() || mismatch.exists();
    }

    /** Durably sets the result of {@link #wasContradicted}. */
    public void saveContradicted(boolean value) throws IOException {
        tooShort.setExists(value);
        mismatch.delete();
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
