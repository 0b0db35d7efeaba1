package dev.quoin.server.config;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Flags that were experimental in etcd 3.5 and 3.6. Later versions dropped their {@code experimental-} prefix or
 * replaced them with feature gates. The old names are accepted so that older manifests still work.
 */
final class LegacyFlags {
    static final String GATES_FLAG = "feature-gates";

    private static final String PREFIX = "experimental-";
    private static final String ETCD = "ETCD_";

    /** Current flag names by legacy name. */
    private static final Map<String, String> RENAMED = new LinkedHashMap<>();

    static {
        for (String name : List.of(
                "backend-bbolt-freelist-type",
                "bootstrap-defrag-threshold-megabytes",
                "compact-hash-check-time",
                "compaction-batch-limit",
                "compaction-sleep-interval",
                "corrupt-check-time",
                "distributed-tracing-address",
                "distributed-tracing-instance-id",
                "distributed-tracing-sampling-rate",
                "distributed-tracing-service-name",
                "downgrade-check-time",
                "enable-distributed-tracing",
                "max-learners",
                "memory-mlock",
                "peer-skip-client-san-verification",
                "snapshot-catchup-entries",
                "warning-apply-duration",
                "warning-unary-request-duration",
                "watch-progress-notify-interval")) {
            RENAMED.put(PREFIX + name, name);
        }
        // The spelling in configuration files.
        RENAMED.put("experimental-snapshot-catch-up-entries", "snapshot-catchup-entries");
    }

    /** Feature gates by legacy flag name. */
    private static final Map<String, String> GATES = Map.of(
            PREFIX + "compact-hash-check-enabled", FeatureGates.COMPACT_HASH_CHECK,
            PREFIX + "initial-corrupt-check", FeatureGates.INITIAL_CORRUPT_CHECK,
            PREFIX + "enable-lease-checkpoint", "LeaseCheckpoint",
            PREFIX + "enable-lease-checkpoint-persist", "LeaseCheckpointPersist",
            PREFIX + "stop-grpc-service-on-defrag", "StopGRPCServiceOnDefrag",
            PREFIX + "txn-mode-write-with-shared-buffer", "TxnModeWriteWithSharedBuffer");

    private LegacyFlags() {}

    /** Returns the current name of a flag, which may be unchanged. */
    static String currentName(String name) {
        return RENAMED.getOrDefault(name, name);
    }

    /** Returns the feature gate that replaced a flag, or null. */
    static @Nullable String gate(String name) {
        return GATES.get(name);
    }

    /**
     * Environment variables under their current names.
     *
     * @param values the values by current name
     * @param typed the legacy names that the operator used, by current name
     */
    record Variables(Map<String, String> values, Map<String, String> typed) {
        /** Returns the name that the operator used. */
        String typed(String name) {
            return typed.getOrDefault(name, name);
        }
    }

    /** Renames legacy variables. If both names are set, the current name wins. */
    static Variables variables(Map<String, String> given) {
        String prefix = ETCD + Flag.variable(PREFIX);
        if (given.keySet().stream().noneMatch(name -> name.startsWith(prefix))) {
            return new Variables(given, Map.of());
        }
        Map<String, String> values = new HashMap<>(given);
        Map<String, String> typed = new HashMap<>();
        RENAMED.forEach((legacyName, currentName) -> {
            String from = ETCD + Flag.variable(legacyName);
            String to = ETCD + Flag.variable(currentName);
            String value = values.remove(from);
            if (value != null && values.putIfAbsent(to, value) == null) {
                typed.put(to, from);
            }
        });
        String gates = ETCD + Flag.variable(GATES_FLAG);
        GATES.forEach((legacyName, gate) -> {
            String from = ETCD + Flag.variable(legacyName);
            String value = values.remove(from);
            if (value != null && !value.isBlank()) {
                if (!values.containsKey(gates)) {
                    typed.put(gates, from);
                }
                values.merge(gates, gate + "=" + value.strip(), LegacyFlags::joinGates);
            }
        });
        return new Variables(values, typed);
    }

    /** Joins two lists of gates. */
    static String joinGates(String one, String other) {
        return one + "," + other;
    }
}
