package dev.quoin.ctl.command.migrate;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Knows which etcd releases check permissions and free space in transactions as Quoin does. */
final class EtcdReleases {
    private static final Pattern VERSION = Pattern.compile("(\\d+\\.\\d+)\\.(\\d{1,9}).*");
    private static final Map<String, Integer> FIRST_FIXED_PATCH = Map.of("3.5", 33, "3.6", 14, "3.7", 1);

    private EtcdReleases() {}

    /** Returns the patch release to upgrade to, if the given release applies transactions that Quoin refuses. */
    static Optional<String> upgradeFor(String version) {
        Matcher parts = VERSION.matcher(version);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int fixed = FIRST_FIXED_PATCH.getOrDefault(parts.group(1), 0);
        return Integer.parseInt(parts.group(2)) < fixed ? Optional.of(parts.group(1) + "." + fixed) : Optional.empty();
    }
}
