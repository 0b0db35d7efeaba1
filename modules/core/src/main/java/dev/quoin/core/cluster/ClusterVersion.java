package dev.quoin.core.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The version of etcd's API that all members understand, such as {@code 3.7.0}. Only its first two numbers count. It is
 * decided as in etcd, by the member that leads.
 */
public final class ClusterVersion {
    /** What a new cluster has while some of its members do not answer yet. */
    private static final String LOWEST = "3.0.0";

    private ClusterVersion() {}

    /** The cluster's version where all members serve an API such as {@code 3.7.1}. */
    public static String of(String apiVersion) {
        return part(apiVersion, 0) + "." + part(apiVersion, 1) + ".0";
    }

    /**
     * What the cluster's version is to become; null where it stays.
     *
     * @param agreed what it is, null for a new cluster
     * @param lowest the lowest version that a member has, null where not all are known
     * @param target to which the cluster is being downgraded, or null
     */
    public static @Nullable String next(@Nullable String agreed, @Nullable String lowest, @Nullable String target) {
        if (agreed == null) {
            return lowest == null ? LOWEST : of(lowest);
        }
        if (lowest == null) {
            return null;
        }
        if (target != null) {
            // One minor version at a time.
            return isNextAbove(agreed, target) && isNextAbove(lowest, target) ? of(target) : null;
        }
        return isAbove(lowest, agreed) ? of(lowest) : null;
    }

    private static boolean isNextAbove(String version, String other) {
        return part(version, 0) == part(other, 0) && part(version, 1) == part(other, 1) + 1;
    }

    /** Compares two versions by their first two numbers. */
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
