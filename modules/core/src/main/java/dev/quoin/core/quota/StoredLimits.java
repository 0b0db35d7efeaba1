package dev.quoin.core.quota;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.KeyScan;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.quota.LimitRule;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The client limits in a store, and their encoding as keys. Reading them tolerates any content, and does a bounded
 * amount of work. They have their own key prefix, so that releases without client limits never read them.
 *
 * @param rules the valid rules among the first {@link #MAX_RULES} keys, in key order, including expired ones
 * @param ignored the number of other keys
 */
public record StoredLimits(List<LimitRule> rules, long ignored) {
    public static final int MAX_RULES = 100;

    static final String KEY_PREFIX = "__quoin/limit/";

    private static final byte[] KEY_PREFIX_BYTES = KEY_PREFIX.getBytes(US_ASCII);
    private static final ByteString USER = ByteString.copyFromUtf8(KEY_PREFIX + "user/");
    private static final ByteString CLIENT = ByteString.copyFromUtf8(KEY_PREFIX + "client/");
    private static final int MAX_USER_BYTES = 1024;
    private static final long MAX_LIMIT = 1_000_000_000;
    /** Bounds the lease IDs that a member remembers for a rule. */
    private static final long MAX_LEASES = 10_000;

    private static final Pattern VALUE =
            Pattern.compile("v1 reads-per-second=(\\d{1,10}) writes-per-second=(\\d{1,10}) watches=(\\d{1,10})"
                    + " leases=(\\d{1,10}) block=(true|false) expires=(\\d{1,18})");

    /** Returns the key that stores the rule for a user or an address. */
    public static ByteString key(LimitRule rule) {
        return rule.getUser().isEmpty() ? CLIENT.concat(rule.getClientBytes()) : USER.concat(rule.getUserBytes());
    }

    /** Returns the value that stores a rule. */
    public static ByteString value(LimitRule rule) {
        return ByteString.copyFromUtf8("v1 reads-per-second=" + rule.getMaxReadsPerSecond() + " writes-per-second="
                + rule.getMaxWritesPerSecond() + " watches=" + rule.getMaxWatches() + " leases=" + rule.getMaxLeases()
                + " block=" + rule.getBlock() + " expires=" + rule.getExpiresMillis());
    }

    /** Returns the reason why a rule names no single user or address, or null if it does. */
    public static @Nullable String targetProblem(LimitRule rule) {
        if (rule.getUser().isEmpty() == rule.getClient().isEmpty()) {
            return "a limit needs either a user or a client address";
        }
        if (rule.getUserBytes().size() > MAX_USER_BYTES) {
            return "a limit's user name must have at most " + MAX_USER_BYTES + " bytes";
        }
        return rule.getClient().isEmpty() || ClientAddresses.canonical(rule.getClient()) != null
                ? null
                : "a limit's client must be an IP address without a port, such as 10.0.0.7";
    }

    /** Returns the reason why a rule is invalid, or null if it is valid. */
    public static @Nullable String problem(LimitRule rule) {
        String problem = targetProblem(rule);
        if (problem != null) {
            return problem;
        }
        if (rule.getMaxLeases() < 0 || rule.getMaxLeases() > MAX_LEASES) {
            return "the limit for leases must be from 0 to " + MAX_LEASES + ", not " + rule.getMaxLeases();
        }
        List<Long> limits = List.of(
                rule.getMaxReadsPerSecond(), rule.getMaxWritesPerSecond(), rule.getMaxWatches(), rule.getMaxLeases());
        for (long limit : limits) {
            if (limit < 0 || limit > MAX_LIMIT) {
                return "a limit must be from 0 to " + MAX_LIMIT + ", not " + limit;
            }
        }
        return !rule.getBlock() && limits.stream().allMatch(limit -> limit == 0)
                ? "a rule must block, or limit reads, writes, watches or leases"
                : null;
    }

    /** Returns true if a rule has ended at a time of the wall clock. */
    public static boolean isExpired(LimitRule rule, long wallMillis) {
        return rule.getExpiresMillis() != 0 && rule.getExpiresMillis() <= wallMillis;
    }

    static boolean isRuleKey(byte[] key) {
        return Keys.startsWith(key, KEY_PREFIX_BYTES);
    }

    static StoredLimits read(StoreView view) {
        KeyRange range = KeyRange.ofPrefix(KEY_PREFIX_BYTES);
        List<LimitRule> rules = new ArrayList<>();
        int seen = 0;
        try (KeyScan scan = view.scan(range, view.revision())) {
            for (; seen < MAX_RULES && scan.next(); seen++) {
                LimitRule rule = parse(new KvRecord().read(scan.record()));
                if (rule != null) {
                    rules.add(rule);
                }
            }
        }
        long stored = seen < MAX_RULES ? seen : view.count(range, view.revision());
        return new StoredLimits(List.copyOf(rules), stored - rules.size());
    }

    private static @Nullable LimitRule parse(KvRecord record) {
        Matcher limits = VALUE.matcher(new String(record.value(), US_ASCII));
        if (!limits.matches()) {
            return null;
        }
        ByteString key = ByteString.copyFrom(record.key());
        LimitRule.Builder builder = LimitRule.newBuilder()
                .setMaxReadsPerSecond(Long.parseLong(limits.group(1)))
                .setMaxWritesPerSecond(Long.parseLong(limits.group(2)))
                .setMaxWatches(Long.parseLong(limits.group(3)))
                .setMaxLeases(Long.parseLong(limits.group(4)))
                .setBlock(Boolean.parseBoolean(limits.group(5)))
                .setExpiresMillis(Long.parseLong(limits.group(6)));
        if (key.startsWith(USER)) {
            builder.setUser(key.substring(USER.size()).toStringUtf8());
        } else if (key.startsWith(CLIENT)) {
            builder.setClient(key.substring(CLIENT.size()).toStringUtf8());
        }
        LimitRule rule = ClientAddresses.canonical(builder.build());
        // A rule under another spelling of its key could not be removed.
        return problem(rule) == null && key(rule).equals(key) ? rule : null;
    }
}
