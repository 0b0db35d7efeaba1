package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.sharedlog.place.Claim;
import dev.quoin.consensus.sharedlog.place.LogKey;
import dev.quoin.consensus.sharedlog.place.Numbering;
import dev.quoin.consensus.sharedlog.place.Place;
import dev.quoin.consensus.sharedlog.place.PlaceFile;
import dev.quoin.consensus.sharedlog.record.Founding;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.io.IOException;

/** Manages the member's checkpoint ({@link Place}). Each change is made durable before it takes effect. */
public final class PlaceKeeper {
    private final PlaceFile file;
    private final LogKey key;
    private Place place;

    /**
     * Loads the checkpoint for a state with the given applied index.
     *
     * @throws ClusterException {@code CORRUPT} as in {@link PlaceFile#open}, or if the log's key is missing
     */
    public PlaceKeeper(PlaceFile file, LogKey key, long applied) {
        this.file = file;
        this.key = key;
        Place found = file.open(applied);
        if (found.keyed() && !key.isKnown()) {
            throw new ClusterException(
                    Reason.CORRUPT,
                    key + " is missing, and without it this member cannot read the shared log: remove the member, and"
                            + " add it again");
        }
        this.place = key.isKnown() ? found.withKey() : found;
    }

    /** Returns the current checkpoint. */
    public Place now() {
        return place;
    }

    /** Returns the log's key, which is as durable as the checkpoint. */
    public LogKey key() {
        return key;
    }

    /**
     * Adopts a key from the log or a snapshot, unless one is already known.
     *
     * @return true if the disk was written
     */
    public boolean takeKey(byte[] header) throws IOException {
        boolean taken = key.take(header);
        if (taken) {
            keep(place.withKey());
        }
        return taken;
    }

    private void keep(Place next) throws IOException {
        file.save(next);
        place = next;
    }

    void found(long at, Founding founding, long applied) throws IOException {
        if (founding.index() != applied) {
            throw new ClusterException(
                    Reason.CORRUPT,
                    "the shared log starts from a state at index " + founding.index() + ", but this member's state is at index "
                            + applied + ": use a new log and start this member first");
        }
        Place next = place.founded(
                new Numbering(at, founding.index(), founding.members().size()));
        Claim former = new Claim(founding.term(), Writer.NOBODY);
        keep(founding.term() == 0 ? next : next.claimed(founding.index(), former));
    }

    void claimed(long index, Claim claim) throws IOException {
        keep(place.claimed(index, claim));
    }

    /** Records that the state is durable up to an index and covers the log up to a position. */
    public void durable(long index, long position, int sum) throws IOException {
        keep(place.durable(index, position, sum));
    }

    /** Prepares for installing a snapshot by saving a checkpoint that is valid for both the old and the new state. */
    public void replacing(Place other) throws IOException {
        Place both = new Place(other.numbering(), place.claims(), other.index(), other.position(), 0, place.keyed());
        keep(both.claimed(other.index(), other.claim()));
    }
}
