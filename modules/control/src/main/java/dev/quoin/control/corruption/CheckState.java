package dev.quoin.control.corruption;

/**
 * The state of an initial corruption check that runs after the start.
 *
 * <pre>
 * IDLE      to UNCHECKED  a member with a large store starts
 * UNCHECKED to CONFIRMED  a majority of the voters has this member's hash, and no voter differs
 *           to SETTLING   a majority has this member's hash, but a voter differs
 *           to DISPUTED   a voter differs, and no majority has decided
 *           to SKIPPED    too few voters returned a hash
 * DISPUTED  to SETTLING   a majority has this member's hash
 * SETTLING  to CONFIRMED  the cluster has no alarm from the dispute
 * UNCHECKED, DISPUTED or SETTLING to DIVERGED
 * </pre>
 *
 * <p>Silence never ends a dispute, because the silent voter may be the one with the right data.
 */
enum CheckState {
    IDLE,
    UNCHECKED,
    DISPUTED,
    /**
     * This member must clear the alarm of the dispute. It sent no snapshot meanwhile, so its majority does not consist
     * of copies of its own data.
     */
    SETTLING,
    CONFIRMED,
    SKIPPED,
    /**
     * This member is stopping, because it was outvoted, or because it is a learner that all responding voters
     * contradict.
     */
    DIVERGED;

    /**
     * Returns the next state, which may be this one.
     *
     * @throws IllegalStateException if there is no such transition
     */
    CheckState to(CheckState next) {
        boolean isValid = switch (this) {
            case IDLE -> next == UNCHECKED;
            case UNCHECKED -> next != IDLE;
            case DISPUTED -> next == SETTLING || next == DIVERGED;
            case SETTLING -> next == CONFIRMED || next == DIVERGED;
            case CONFIRMED, SKIPPED, DIVERGED -> false;
        };
        if (!isValid && next != this) {
            throw new IllegalStateException("the corruption check cannot go from " + this + " to " + next);
        }
        return next;
    }

    /** Returns true while this member's data awaits a verdict. */
    boolean isDue() {
        return this == UNCHECKED || this == DISPUTED;
    }

    /** Returns true while this member compares hashes, whatever its role. */
    boolean isRunning() {
        return isDue() || this == SETTLING;
    }

    /** Returns true if this member must neither spread its data nor serve it. */
    boolean holdsSnapshots() {
        return isDue() || this == DIVERGED;
    }
}
