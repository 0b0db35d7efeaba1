package dev.quoin.core.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The etcd API version that all members support, such as {@code 3.7.0}. Only the major and minor numbers matter. As in
 * etcd, the leader decides the cluster version.
 */
public final class ClusterVersion {
    /** The highest cluster version that Quoin serves. */
    public static final String SERVED = "3.7.0";

    /** The newest etcd version that has the storage schema and the log entries of {@link #SERVED}. */
    public static final String NEWEST_READABLE = "3.8.0";

    /** The version of a new cluster until all members have reported theirs. */
    private static final String LOWEST = "3.0.0";

    private ClusterVersion() {}

    /** Returns the cluster version for an API version such as {@code 3.7.1}. */
    public static String of(String apiVersion) {
        return minor(apiVersion) + ".0";
    }

    /** Returns the major and minor numbers of a version, such as {@code 3.7}. */
    public static String minor(String version) {
        return part(version, 0) + "." + part(version, 1);
    }

    /** Returns true if Quoin can take over data of an etcd version. */
    public static boolean isReadable(String version) {
        return !isAbove(version, NEWEST_READABLE);
    }

    /** Returns the cluster version under which Quoin serves data of an etcd version. */
    public static String served(String version) {
        return isAbove(version, SERVED) && isReadable(version) ? SERVED : version;
    }

    /**
     * Returns the next cluster version, or null if it does not change.
     *
     * @param agreed the current version, or null for a new cluster
     * @param lowest the lowest member version, or null if not all are known
     * @param target the downgrade target, or null
     */
    public static @Nullable String next(@Nullable String agreed, @Nullable String lowest, @Nullable String target) {
        if (agreed == null) {
            return lowest == null ? LOWEST : of(lowest);
        }
        if (!served(agreed).equals(agreed)) {
            // Do not wait for all members: one that was added cannot start until the version is lowered.
            return SERVED;
        }
        if (lowest == null) {
            return null;
        }
        if (target != null) {
            // A downgrade goes down by only one minor version at a time.
            return isNextAbove(agreed, target) && isNextAbove(lowest, target) ? of(target) : null;
        }
        return isAbove(lowest, agreed) ? of(lowest) : null;
    }

    private static boolean isNextAbove(String version, String other) {
        return part(version, 0) == part(other, 0) && part(version, 1) == part(other, 1) + 1;
    }

    /** Returns true if {@code version} is above {@code other}, comparing major and minor numbers only. */
    public static boolean isAbove(String version, String other) {
        int major = Integer.compare(part(version, 0), part(other, 0));
        return major > 0 || major == 0 && part(version, 1) > part(other, 1);
    }

    private static int part(String version, int i) {
        String[] parts = version.split("\\.", -1);
        String text = i < parts.length ? parts[i] : "";
        return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    }
}
