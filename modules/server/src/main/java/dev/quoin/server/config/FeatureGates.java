package dev.quoin.server.config;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The value of {@code --feature-gates}, for example {@code Name=true,Other=false}. If Quoin implements only one state
 * of an etcd gate, the other state has no effect. Unknown gates are rejected. {@code AllAlpha} sets all configurable
 * alpha gates, and {@code AllBeta} sets all configurable beta gates. A gate that is set by name overrides both.
 */
public final class FeatureGates {
    static final String COMPACT_HASH_CHECK = "CompactHashCheck";
    static final String INITIAL_CORRUPT_CHECK = "InitialCorruptCheck";

    static final String FAST_LEASE_KEEP_ALIVE = "FastLeaseKeepAlive";
    static final String PRIORITY_REQUEST = "PriorityRequest";

    /** Configurable gates, with their defaults. */
    private static final Map<String, Boolean> SWITCHED = Map.of(
            COMPACT_HASH_CHECK,
            true,
            INITIAL_CORRUPT_CHECK,
            false,
            FAST_LEASE_KEEP_ALIVE,
            true,
            PRIORITY_REQUEST,
            true);

    /** Gates that support only one state. */
    private static final Map<String, Boolean> FIXED = new LinkedHashMap<>();

    static {
        FIXED.put("LeaseCheckpoint", true);
        FIXED.put("LeaseCheckpointPersist", true);
        FIXED.put("NonBlockingDefrag", true);
        FIXED.put("SetMemberLocalAddr", false);
        FIXED.put("StopGRPCServiceOnDefrag", false);
        FIXED.put("TxnModeWriteWithSharedBuffer", true);
    }

    private static final Set<String> BETA =
            Set.of(FAST_LEASE_KEEP_ALIVE, "NonBlockingDefrag", "TxnModeWriteWithSharedBuffer");

    private static final String ALL_ALPHA = "AllAlpha";
    private static final String ALL_BETA = "AllBeta";

    private final Map<String, Boolean> given = new HashMap<>();

    private final Map<String, String> ignored = new LinkedHashMap<>();

    private FeatureGates() {}

    /**
     * Parses the flag's value.
     *
     * @throws UsageException naming the first invalid gate
     */
    public static FeatureGates parse(String text) {
        FeatureGates gates = new FeatureGates();
        for (String part : text.split(",")) {
            if (!part.isBlank()) {
                gates.set(part.strip(), text);
            }
        }
        return gates;
    }

    /** Returns true if the feature is enabled. */
    public boolean isOn(String name) {
        Boolean byDefault = SWITCHED.get(name);
        if (byDefault == null) {
            return FIXED.getOrDefault(name, false);
        }
        return given.getOrDefault(name, given.getOrDefault(BETA.contains(name) ? ALL_BETA : ALL_ALPHA, byDefault));
    }

    /** Returns the given settings that have no effect, each with an explanation. */
    Map<String, String> ignored() {
        return ignored;
    }

    /** Returns the name of every gate with its maturity stage in etcd. */
    public static Map<String, String> all() {
        Map<String, String> stages = new TreeMap<>();
        Stream.concat(SWITCHED.keySet().stream(), FIXED.keySet().stream())
                .forEach(name -> stages.put(name, BETA.contains(name) ? "BETA" : "ALPHA"));
        return stages;
    }

    private void set(String part, String text) {
        int equals = part.indexOf('=');
        if (equals < 0) {
            throw invalid(text, "missing bool value for " + part);
        }
        String name = part.substring(0, equals).strip();
        boolean on = isTrue(name, part.substring(equals + 1).strip(), text);
        Boolean only = FIXED.get(name);
        if (SWITCHED.containsKey(name) || name.equals(ALL_ALPHA) || name.equals(ALL_BETA)) {
            given.put(name, on);
        } else if (only == null) {
            throw invalid(text, "unrecognized feature gate: " + name);
        } else if (only != on) {
            ignored.put(name + "=" + on, "Quoin always works as with " + name + "=" + only);
        }
    }

    /** Parses a boolean value, accepting all of Go's spellings. */
    private static boolean isTrue(String name, String value, String text) {
        return switch (value) {
            case "true", "True", "TRUE", "t", "T", "1" -> true;
            case "false", "False", "FALSE", "f", "F", "0" -> false;
            default -> throw invalid(text, "invalid value of " + name + "=" + value + ": must be true or false");
        };
    }

    private static UsageException invalid(String text, String why) {
        return new UsageException("invalid value \"" + text + "\" for --feature-gates: " + why);
    }
}
