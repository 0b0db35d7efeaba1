package dev.quoin.consensus.raft.algorithm.quorum;

/**
 * A set of voters that decides by simple majority. Not thread-safe, because computing the committed index reuses a
 * buffer.
 */
public final class MajorityConfig {
    /**
     * The committed index of a configuration without voters. It is the highest possible index, so an empty half of a
     * joint configuration never limits the result.
     */
    public static final long EVERYTHING = Long.MAX_VALUE;

    private final IdSet voters;
    private final long[] sorted;

    /** Creates a configuration. The voter set may be empty. */
    public MajorityConfig(IdSet voters) {
        this.voters = voters;
        this.sorted = new long[voters.size()];
    }

    /** Returns the voters. */
    public IdSet voters() {
        return voters;
    }

    /** Returns the highest index that a majority has acknowledged, or {@link #EVERYTHING} if there are no voters. */
    public long committedIndex(AckedIndexer acks) {
        int count = sorted.length;
        if (count == 0) {
            return EVERYTHING;
        }
        for (int i = 0; i < count; i++) {
            insert(i, Math.max(acks.ackedIndex(voters.get(i)), 0));
        }
        // The indexes are in ascending order, so a majority of the voters has acknowledged at least this index.
        return sorted[count - majority()];
    }

    /** Returns the result of a vote. If there are no voters, the vote is always won. */
    public VoteResult voteResult(Ballots ballots) {
        if (voters.isEmpty()) {
            return VoteResult.WON;
        }
        int granted = 0;
        int missing = 0;
        for (int i = 0; i < voters.size(); i++) {
            switch (ballots.of(voters.get(i))) {
                case GRANTED -> granted++;
                case MISSING -> missing++;
                case REJECTED -> {}
            }
        }
        if (granted >= majority()) {
            return VoteResult.WON;
        }
        return granted + missing >= majority() ? VoteResult.PENDING : VoteResult.LOST;
    }

    private int majority() {
        return voters.size() / 2 + 1;
    }

    /** Performs one step of an insertion sort, which is the fastest sort for so few values. */
    private void insert(int filled, long value) {
        int at = filled;
        while (at > 0 && sorted[at - 1] > value) {
            sorted[at] = sorted[at - 1];
            at--;
        }
        sorted[at] = value;
    }
}
