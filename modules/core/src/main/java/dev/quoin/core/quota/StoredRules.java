package dev.quoin.core.quota;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.KeyScan;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.quota.QuotaRule;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rules in a store, and their encoding as keys. Any client with write permission can put these keys, so reading
 * them tolerates any content and does a bounded amount of work.
 *
 * @param rules the valid rules among the first {@link #MAX_RULES} keys, sorted by prefix
 * @param ignored the number of other keys
 */
public record StoredRules(List<QuotaRule> rules, long ignored) {
    /** Bounds the cost of each write and the number of metric series. */
    public static final int MAX_RULES = 100;

    static final String KEY_PREFIX = "__quoin/quota/";

    private static final byte[] KEY_PREFIX_BYTES = KEY_PREFIX.getBytes(US_ASCII);
    private static final int MAX_PREFIX_BYTES = 256;
    /** The largest number that {@link #VALUE} accepts. */
    private static final long MAX_LIMIT = 999_999_999_999_999_999L;

    private static final Pattern VALUE =
            Pattern.compile("v1 bytes=(\\d{1,18}) keys=(\\d{1,18}) writes-per-second=(\\d{1,18})");

    /** Returns the key that stores the rule for a prefix. */
    public static ByteString key(ByteString prefix) {
        return ByteString.copyFrom(KEY_PREFIX_BYTES).concat(prefix);
    }

    /** Returns the value that stores a rule. */
    public static ByteString value(QuotaRule rule) {
        return ByteString.copyFromUtf8("v1 bytes=" + rule.getMaxBytes() + " keys=" + rule.getMaxKeys()
                + " writes-per-second=" + rule.getMaxWritesPerSecond());
    }

    /** Returns the reason why a rule is invalid, or null if it is valid. */
    public static @Nullable String problem(QuotaRule rule) {
        ByteString prefix = rule.getPrefix();
        if (prefix.isEmpty() || prefix.size() > MAX_PREFIX_BYTES) {
            return "a quota's prefix must have 1 to " + MAX_PREFIX_BYTES + " bytes, not " + prefix.size();
        }
        // A rule that covered the rules could prevent an operator from changing it.
        ByteString reserved = key(ByteString.EMPTY);
        if (reserved.startsWith(prefix) || prefix.startsWith(reserved)) {
            return "the prefix " + name(prefix) + " overlaps " + KEY_PREFIX + ", which stores the quotas";
        }
        List<Long> limits = List.of(rule.getMaxBytes(), rule.getMaxKeys(), rule.getMaxWritesPerSecond());
        for (long limit : limits) {
            if (limit < 0 || limit > MAX_LIMIT) {
                return "a quota's limit must be from 0 to " + MAX_LIMIT + ", not " + limit;
            }
        }
        return limits.stream().allMatch(limit -> limit == 0)
                ? "the quota for " + name(prefix) + " needs a limit for bytes, keys or writes per second"
                : null;
    }

    /**
     * Formats a prefix for logs and metric labels. Backslashes and bytes other than visible ASCII characters become
     * {@code \xNN}, so different prefixes have different names.
     */
    static String name(ByteString prefix) {
        StringBuilder name = new StringBuilder();
        for (byte b : prefix) {
            if (b > ' ' && b <= '~' && b != '\\') {
                name.append((char) b);
            } else {
                name.append("\\x").append(HexFormat.of().toHexDigits(b));
            }
        }
        return name.toString();
    }

    static boolean isRuleKey(byte[] key) {
        return Keys.startsWith(key, KEY_PREFIX_BYTES);
    }

    static StoredRules read(StoreView view) {
        KeyRange range = KeyRange.ofPrefix(KEY_PREFIX_BYTES);
        List<QuotaRule> rules = new ArrayList<>();
        int seen = 0;
        try (KeyScan scan = view.scan(range, view.revision())) {
            for (; seen < MAX_RULES && scan.next(); seen++) {
                QuotaRule rule = parse(new KvRecord().read(scan.record()));
                if (rule != null) {
                    rules.add(rule);
                }
            }
        }
        long stored = seen < MAX_RULES ? seen : view.count(range, view.revision());
        return new StoredRules(rules, stored - rules.size());
    }

    private static @Nullable QuotaRule parse(KvRecord record) {
        Matcher limits = VALUE.matcher(new String(record.value(), US_ASCII));
        if (!limits.matches()) {
            return null;
        }
        byte[] key = record.key();
        QuotaRule rule = QuotaRule.newBuilder()
                .setPrefix(ByteString.copyFrom(key, KEY_PREFIX_BYTES.length, key.length - KEY_PREFIX_BYTES.length))
                .setMaxBytes(Long.parseLong(limits.group(1)))
                .setMaxKeys(Long.parseLong(limits.group(2)))
                .setMaxWritesPerSecond(Long.parseLong(limits.group(3)))
                .build();
        return problem(rule) == null ? rule : null;
    }
}
