package dev.quoin.tests.torture.drill;

import java.util.Locale;

/** The disaster drills. */
public enum Drill {
    MEMBER_FAULTS,
    OUTAGE,
    UNMOUNT,
    LOST_SEGMENT,
    LOST_BASE,
    ROLLBACK,
    KEY_ROTATION,
    RESTORE,
    PARTIAL_RESTORE,
    VOLUME_LOSS,
    CLONE,
    RECOVERY_CHAIN;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
