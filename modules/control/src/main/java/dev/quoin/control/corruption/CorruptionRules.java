package dev.quoin.control.corruption;

/** Decides what follows from a comparison: the action, the fate of the alarm, and the next state. A pure function. */
final class CorruptionRules {
    private CorruptionRules() {}

    /** The role of the comparing member. */
    record Self(boolean leader, boolean learner) {}

    enum Action {
        NONE,
        /** Records a success, or raises the CORRUPT alarm for a difference. */
        REPORT,
        /** Compares etcd's hashes, because the scan checksums differ. */
        COMPARE_HASHES,
        /** Logs that other members differ. One member's start must not stop the writes of all. */
        WARN,
        /** Tells all outvoted members to stop. This member may be one of them. */
        STOP_OUTVOTED,
        /** Stops this outvoted member. */
        STOP_SELF,
        /** Stops this learner, although no majority has decided. Its data is not marked as diverged. */
        YIELD
    }

    /** A decision. If {@code clearsAlarm} is set, the alarm of a dispute is cleared before this member stops. */
    record Decision(Action action, boolean clearsAlarm, CheckState next) {}

    static Decision decide(CheckState state, Self self, Findings found) {
        Action action = action(state, self, found);
        boolean isOutvoted = found.outvoted().contains(found.ownId());
        boolean stops = action == Action.YIELD || (action == Action.STOP_OUTVOTED && isOutvoted);
        // A member that stops clears the alarm too, because the others may have no initial check that would.
        boolean endsDispute = stops
                ? state.isDue() && isOutvoted && found.outvoted().size() == 1
                : state == CheckState.SETTLING && found.isConfirmed() && !found.hasDifference();
        CheckState next = stops && state.isRunning() ? CheckState.DIVERGED : next(state, found);
        return new Decision(action, endsDispute && !found.missedRunningMember(), next);
    }

    private static Action action(CheckState state, Self self, Findings found) {
        boolean judgesOthers = state.isRunning() || self.leader();
        boolean isOutvoted = found.outvoted().contains(found.ownId());
        if (!judgesOthers) {
            return !found.isScan() && isOutvoted ? Action.STOP_SELF : Action.NONE;
        }
        if (!found.hasDifference()) {
            return Action.REPORT;
        }
        if (found.isScan()) {
            return Action.COMPARE_HASHES;
        }
        if (!found.outvoted().isEmpty()) {
            return Action.STOP_OUTVOTED;
        }
        if (state.isRunning() && !found.isContradicted()) {
            // Only learners differ.
            return Action.WARN;
        }
        // No quorum needs a learner, so it yields even without a majority, unless a voter agrees with it.
        if (state.isRunning() && self.learner()) {
            return state.isDue() && !found.isSupported() ? Action.YIELD : Action.WARN;
        }
        return Action.REPORT;
    }

    private static CheckState next(CheckState state, Findings found) {
        if (!state.isDue()) {
            return state;
        }
        boolean isDisputed = state == CheckState.DISPUTED || found.isContradicted();
        if (found.isConfirmed() && !(found.isScan() && found.hasDifference())) {
            return isDisputed ? CheckState.SETTLING : CheckState.CONFIRMED;
        }
        return isDisputed ? CheckState.DISPUTED : CheckState.UNCHECKED;
    }
}
