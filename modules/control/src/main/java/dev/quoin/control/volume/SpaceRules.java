package dev.quoin.control.volume;

import dev.quoin.control.view.ClusterView;
import dev.quoin.control.view.Space;

/** Decides which NOSPACE alarms the members' volumes justify. Pure functions. */
final class SpaceRules {
    private SpaceRules() {}

    /** The response of a member to its full volume. */
    enum Response {
        /** The other members continue without this one. */
        STEP_ASIDE,
        /** This member's alarm must be active. */
        ALARM,
        /** Outstanding reports could still show that a majority has space. */
        WAIT
    }

    /** Decides for a full member. An alarm that is raised stays while reports are outstanding. */
    static Response decide(ClusterView view, boolean isRaised) {
        long missing = missingVoters(view);
        if (missing <= 0 || !view.voters().contains(view.ownId())) {
            return Response.STEP_ASIDE;
        }
        return isRaised || missing > voters(view, Space.UNKNOWN) ? Response.ALARM : Response.WAIT;
    }

    /**
     * Returns true if the leader must clear another member's alarm. A member that is down cannot clear it. Nor can one
     * whose volume is too full to apply the alarm's entry.
     */
    static boolean isAbandoned(ClusterView view, long owner) {
        Space space = view.health(owner).space();
        return (space == Space.UNREACHABLE || space == Space.FULL) && missingVoters(view) <= 0;
    }

    /** Returns the number of further voters that need ample space for writes to continue. */
    private static long missingVoters(ClusterView view) {
        int needed = view.needsQuorum() ? view.voters().size() / 2 + 1 : 1;
        return needed - voters(view, Space.AMPLE);
    }

    private static long voters(ClusterView view, Space space) {
        return view.voters().stream()
                .filter(id -> view.health(id).space() == space)
                .count();
    }
}
