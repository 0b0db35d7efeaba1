package dev.quoin.consensus.raft.algorithm;

import java.util.function.IntUnaryOperator;

/** Counts ticks for the election and heartbeat timers. The caller defines the duration of a tick. */
final class Timers {
    /**
     * The number of extra election timeouts that a stalled member waits before it campaigns. This gives the other
     * members time for two election attempts.
     */
    private static final int STALLED_TIMEOUTS = 4;

    private final int electionTick;
    private final int heartbeatTick;
    private final IntUnaryOperator randomInt;
    private int electionElapsed;
    private int heartbeatElapsed;
    private int randomizedElectionTimeout;

    Timers(RaftConfig config) {
        electionTick = config.electionTick();
        heartbeatTick = config.heartbeatTick();
        randomInt = config.randomInt();
    }

    /**
     * Restarts both timers for a new role or term, and draws a new election timeout so that repeated split votes are
     * unlikely.
     */
    void reset() {
        electionElapsed = 0;
        heartbeatElapsed = 0;
        randomizedElectionTimeout = electionTick + randomInt.applyAsInt(electionTick);
    }

    void randomizedElectionTimeout(int ticks) {
        randomizedElectionTimeout = ticks;
    }

    void tickElection() {
        electionElapsed++;
    }

    void tickHeartbeat() {
        heartbeatElapsed++;
        electionElapsed++;
    }

    void restartElection() {
        electionElapsed = 0;
    }

    /**
     * Returns true if a non-leader's election timeout has expired. A stalled member waits longer, but it must campaign
     * eventually. The other members may be stalled too, or their logs may be too old to win an election.
     */
    boolean electionDue(boolean stalled) {
        return electionElapsed >= randomizedElectionTimeout + (stalled ? STALLED_TIMEOUTS * electionTick : 0);
    }

    /** Returns true and restarts the timer if a full election timeout has passed. */
    boolean takeElectionTimeout() {
        if (electionElapsed < electionTick) {
            return false;
        }
        electionElapsed = 0;
        return true;
    }

    /** Returns true and restarts the timer if heartbeats are due. */
    boolean takeHeartbeat() {
        if (heartbeatElapsed < heartbeatTick) {
            return false;
        }
        heartbeatElapsed = 0;
        return true;
    }

    /** Returns the ticks left in the leader's lease; 0 or less if it has expired. */
    int leaseRemaining() {
        return electionTick - electionElapsed;
    }
}
