package dev.quoin.core.store;

/** Measures single versions as the store's quota counts them. */
public final class VersionSize {
    private VersionSize() {}

    /** Returns the size of the version or deletion at which a scan is. */
    public static long at(VersionScan scan) {
        return StoreSize.of(scan.key().length, scan.record().remaining());
    }
}
