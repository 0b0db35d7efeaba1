package dev.quoin.ctl.command.migrate;

import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.run.Run;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Knows which etcd releases check permissions and free space in transactions as Quoin does. */
final class EtcdReleases {
    static final String ALLOW_FLAG = "allow-old-etcd";

    private static final Pattern VERSION = Pattern.compile("(\\d+\\.\\d+)\\.(\\d{1,9}).*");
    private static final Map<String, Integer> FIRST_FIXED_PATCH = Map.of("3.5", 33, "3.6", 14, "3.7", 1);

    private EtcdReleases() {}

    /** Returns a problem if an etcd member is likely to apply a transaction that Quoin refuses. */
    static Optional<String> fault(Run run, MemberState member) {
        String version = member.status().getVersion();
        return upgradeFor(version)
                .flatMap(release -> cause(run, member)
                        .map(cause -> member.name() + " runs etcd " + Raw.ofText(version) + ", and " + cause
                                + ", so its data can diverge from Quoin's: upgrade it to " + release
                                + " or later, or set --" + ALLOW_FLAG));
    }

    private static Optional<String> cause(Run run, MemberState member) {
        if (EtcdSpace.isNearQuota(member.status())) {
            return Optional.of("is above 80% of its quota (2 GiB if it reports none)");
        }
        try {
            return member.hasAuth(run) ? Optional.of("authentication is enabled") : Optional.empty();
        } catch (MemberState.NoResponseException e) {
            return Optional.of("authentication may be enabled (" + e.getMessage() + ")");
        }
    }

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
