package dev.quoin.consensus.raft.algorithm;

import java.util.function.IntUnaryOperator;

/** Counts ticks. What time a tick takes is the caller's business. */
final class Timers {
    /** Extra election timeouts that a stalled member waits: enough for two attempts by the others. */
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

    /** A new role or term: all starts anew, with another election timeout, so that two members rarely collide twice. */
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
     * Returns true if a member that is no leader has waited long enough. A stalled member campaigns only as a last
     * resort: all members may be stalled, or its log may be the only one that can win.
     */
    boolean electionDue(boolean stalled) {
        return electionElapsed >= randomizedElectionTimeout + (stalled ? STALLED_TIMEOUTS * electionTick : 0);
    }

    /** Whether a full election timeout has passed; starts the next, if so. */
    boolean takeElectionTimeout() {
        if (electionElapsed < electionTick) {
            return false;
        }
        electionElapsed = 0;
        return true;
    }

    /** Whether heartbeats are due; starts the next interval, if so. */
    boolean takeHeartbeat() {
        if (heartbeatElapsed < heartbeatTick) {
            return false;
        }
        heartbeatElapsed = 0;
        return true;
    }

    /** How many ticks are left until a leader that was just heard of loses its lease; not positive when it has. */
    int leaseRemaining() {
        return electionTick - electionElapsed;
    }
}
