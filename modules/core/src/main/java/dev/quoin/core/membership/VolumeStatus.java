package dev.quoin.core.membership;

/** The effect of this member's volumes on its role. Thread-safe. */
public interface VolumeStatus {
    /** The description of a full volume, for logs and health checks. */
    String FULL = "a volume of this member is nearly full";

    /** Returns true if a volume is full, and the other members continue without an alarm. */
    boolean isAside();
}
