package dev.quoin.core.health;

import java.util.Locale;

/**
 * The ability of a member to serve its clients, at one moment.
 *
 * @param checks the number of checks since the member entered this state; 0 if it is healthy
 * @param leader whether the member knows a leader
 * @param hidesStall true if the member stores nothing, while relayed calls make it look healthy
 * @param othersServe true if another member is known to have a newer state, or a leader is within reach
 * @param isStopping true if the member is stopping or stopped, even if its state is a worse one
 */
public record Condition(
        State state, int checks, Leader leader, boolean hidesStall, boolean othersServe, boolean isStopping) {
    /** The number of checks in each election timeout, unless the member is healthy. */
    static final int CHECKS_PER_TIMEOUT = 10;

    static final Condition HEALTHY = new Condition(State.HEALTHY, 0, Leader.KNOWN, false, false, false);

    /** The states of a member. If several apply, the member is in the last of them. */
    public enum State {
        HEALTHY(""),
        /** Has received the signal to stop, and serves until its shutdown delay has passed. */
        STOPPING("etcdserver: this member is shutting down"),
        /** Reaches the others, but knows no leader. The status has etcd's error for that. */
        LEADERLESS(""),
        /** Is stalled or full, or catches up after that. Still delivers events in time. */
        IMPAIRED("etcdserver: this member is stalled, full or catching up"),
        /** Reaches neither a leader nor a majority. */
        ISOLATED("etcdserver: this member is isolated from the cluster"),
        /** Cannot follow the others, which continue without it. */
        STUCK(Referrals.STUCK),
        /** Is about to close its connections. */
        STOPPED("etcdserver: this member is shutting down");

        private final String error;

        State(String error) {
            this.error = error;
        }

        /** Returns the text for the errors in the member's status, or an empty string. */
        public String error() {
            return error;
        }

        /** Returns the name in metrics and logs. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether a member knows a leader. */
    public enum Leader {
        KNOWN,
        MISSING,
        /** Missing for longer than an election takes. */
        LOST
    }

    public boolean is(State other) {
        return state == other;
    }

    /** Returns the text for the errors in the member's status, or an empty string. */
    public String error() {
        return isStopping && state.error.isEmpty() ? State.STOPPING.error : state.error;
    }

    /** Returns true if the member may have to end open streams. */
    public boolean endsStreams() {
        return isStopping || leader == Leader.LOST || state.compareTo(State.ISOLATED) >= 0;
    }

    /** Returns true if the member has been stuck for longer than a short fault lasts. */
    public boolean staysStuck() {
        return is(State.STUCK) && hasLasted(CallTable.GRACE_TIMEOUTS);
    }

    /**
     * Returns true if the member has been stuck or isolated for longer than a short fault lasts, or is impaired and has
     * lost its quorum's leader. A lost leader alone is not enough: a read replica notices its return late, and a member
     * of a shared log reports none while it applies a large request.
     */
    public boolean staysCutOff(boolean needsQuorum) {
        return is(State.IMPAIRED)
                ? needsQuorum && leader == Leader.LOST
                : (is(State.STUCK) || is(State.ISOLATED)) && hasLasted(CallTable.GRACE_TIMEOUTS);
    }

    /** Returns true if the state has lasted for at least this many election timeouts. */
    boolean hasLasted(int timeouts) {
        return checks >= timeouts * CHECKS_PER_TIMEOUT;
    }

    /** Returns true at one check in each election timeout. */
    boolean beginsTimeout() {
        return checks % CHECKS_PER_TIMEOUT == 0;
    }

    Condition withLeader(boolean isKnown) {
        return isKnown == (leader == Leader.KNOWN)
                ? this
                : new Condition(
                        state, checks, isKnown ? Leader.KNOWN : Leader.MISSING, hidesStall, othersServe, isStopping);
    }
}
