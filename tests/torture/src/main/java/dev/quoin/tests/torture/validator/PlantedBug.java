package dev.quoin.tests.torture.validator;

import java.util.Locale;

/** The bugs that can be planted to check that the validator rejects them. */
public enum PlantedBug {
    /** A proxy makes every range request serializable. */
    STALE_READ,
    /** All members restart with an earlier copy of their data directory. */
    LOST_WRITE,
    /** A proxy drops one response of each watch. */
    LOST_EVENT;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
