package dev.quoin.core.store;

/** Measures single versions as the store's quota counts them. */
public final class VersionSize {
    private VersionSize() {}

    /** Returns the size of a version, which may be an outline. */
    public static long of(KvRecord record) {
        return StoreSize.of(record.key().length, record.bytesWithValue());
    }

    /** Returns the size of the version or deletion at which a scan is. */
    public static long at(VersionScan scan) {
        return StoreSize.of(scan.key().length, scan.record().remaining());
    }
}
