package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.sharedlog.place.Checkpoint;
import dev.quoin.consensus.sharedlog.place.CheckpointFile;
import dev.quoin.consensus.sharedlog.place.Claim;
import dev.quoin.consensus.sharedlog.place.LogKey;
import dev.quoin.consensus.sharedlog.place.Numbering;
import dev.quoin.consensus.sharedlog.record.Founding;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.io.IOException;

/** Manages the member's checkpoint ({@link Checkpoint}). Each change is made durable before it takes effect. */
public final class CheckpointStore {
    private final CheckpointFile file;
    private final LogKey key;
    private Checkpoint checkpoint;

    /**
     * Loads the checkpoint for a state with the given applied index.
     *
     * @throws ClusterException {@code CORRUPT} as in {@link CheckpointFile#open}, or if the log's key is missing
     */
    public CheckpointStore(CheckpointFile file, LogKey key, long applied) {
        this.file = file;
        this.key = key;
        Checkpoint found = file.open(applied);
        if (found.keyed() && !key.isKnown()) {
            throw new ClusterException(
                    Reason.CORRUPT,
                    key + " is missing, and without it this member cannot read the shared log: remove the member, and"
                            + " add it again");
        }
        this.checkpoint = key.isKnown() ? found.withKey() : found;
    }

    /** Returns the current checkpoint. */
    public Checkpoint now() {
        return checkpoint;
    }

    /** Returns the log's encryption key. Like the checkpoint, the key is stored durably. */
    public LogKey key() {
        return key;
    }

    /**
     * Adopts an encryption key found in the log or in a snapshot, unless this member already has a key.
     *
     * @return true if this call wrote to the disk
     */
    public boolean takeKey(byte[] header) throws IOException {
        boolean taken = key.take(header);
        if (taken) {
            save(checkpoint.withKey());
        }
        return taken;
    }

    private void save(Checkpoint next) throws IOException {
        file.save(next);
        checkpoint = next;
    }

    void found(long at, Founding founding, long applied) throws IOException {
        if (founding.index() != applied) {
            throw new ClusterException(
                    Reason.CORRUPT,
                    "the shared log starts from a state at index " + founding.index()
                            + ", but this member's state is at index " + applied
                            + ": use a new log and start this member first");
        }
        Checkpoint next = checkpoint.founded(
                new Numbering(at, founding.index(), founding.members().size()));
        Claim previous = new Claim(founding.term(), Writer.NONE);
        save(founding.term() == 0 ? next : next.claimed(founding.index(), previous));
    }

    void claimed(long index, Claim claim) throws IOException {
        save(checkpoint.claimed(index, claim));
    }

    /** Records that the state is durable up to an index and covers the log up to a position. */
    public void durable(long index, long position, int sum) throws IOException {
        save(checkpoint.durable(index, position, sum));
    }

    /** Records the last applied entry at shutdown, when the state is not durable yet. */
    public void stopping(long index, long position, int sum) throws IOException {
        file.saveAtShutdown(checkpoint.durable(index, position, sum));
    }

    /** Prepares for installing a snapshot by saving a checkpoint that is valid for both the old and the new state. */
    public void replacing(Checkpoint other) throws IOException {
        Checkpoint both = new Checkpoint(
                other.numbering(), checkpoint.claims(), other.index(), other.position(), 0, checkpoint.keyed());
        save(both.claimed(other.index(), other.claim()));
    }
}
