package dev.quoin.core.health;

/** Reports how far the other members have come. {@link MemberHealth} calls it on its own agent. */
public interface PeerProgress {
    /** Asks the other members again if that is due. An impaired member needs frequent reports. */
    void poll(boolean isImpaired);

    /** Returns the highest index that a healthy member has reported within the time that an election takes, or 0. */
    long appliedIndex();

    /** Returns true if another member leads or may soon lead, and could serve relayed calls. */
    boolean mayRelay();

    /** Like {@link #mayRelay}, but false if no leader has accepted relayed calls for longer than an election takes. */
    boolean isLeaderWithinReach();
}
