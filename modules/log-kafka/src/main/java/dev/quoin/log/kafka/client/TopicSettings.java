package dev.quoin.log.kafka.client;

import dev.quoin.api.log.SharedLog;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;

/**
 * The settings that a topic must have so that it neither loses records nor rejects large ones.
 *
 * @param copies the minimum number of in-sync replicas
 * @param flush whether brokers must write each record to disk before they acknowledge it
 */
record TopicSettings(int copies, boolean flush) {
    static final String FLUSH = "flush.messages";

    /** The largest record plus Kafka's overhead. */
    private static final long MESSAGE_BYTES = SharedLog.MAX_RECORD_BYTES + (64L << 10);

    /** The segment size. Kafka deletes only whole segments, so larger ones would keep trimmed records for too long. */
    private static final long SEGMENT_BYTES = 64L << 20;

    private static final Map<String, String> EXACT = Map.of(
            "cleanup.policy", "delete",
            "retention.ms", "-1",
            "retention.bytes", "-1",
            "unclean.leader.election.enable", "false");

    /** Returns the settings for a new topic. */
    Map<String, String> forNew() {
        Map<String, String> all = new LinkedHashMap<>(EXACT);
        if (flush) {
            all.put(FLUSH, "1");
        }
        all.put("min.insync.replicas", String.valueOf(copies));
        all.put("max.message.bytes", String.valueOf(MESSAGE_BYTES));
        all.put("segment.bytes", String.valueOf(SEGMENT_BYTES));
        // Store batches as the producer sends them, which is uncompressed. Commands may be encrypted and so would not
        // compress, and this plugin includes no compression codecs.
        all.put("compression.type", "producer");
        return all;
    }

    /** Returns the settings that must be changed on an existing topic, or an empty string if there are none. */
    String missing(Map<String, String> actual) {
        StringJoiner missing = new StringJoiner(", ");
        EXACT.forEach((name, wanted) -> {
            if (!wanted.equals(actual.get(name))) {
                missing.add(name + "=" + wanted);
            }
        });
        if (number(actual, "min.insync.replicas") < copies) {
            missing.add("min.insync.replicas=" + copies);
        }
        if (number(actual, "max.message.bytes") < MESSAGE_BYTES) {
            missing.add("max.message.bytes=" + MESSAGE_BYTES);
        }
        if (!"producer".equals(actual.get("compression.type"))) {
            missing.add("compression.type=producer");
        }
        return missing.toString();
    }

    static boolean flushesEachRecord(Map<String, String> actual) {
        return number(actual, FLUSH) == 1;
    }

    private static long number(Map<String, String> actual, String name) {
        String text = actual.getOrDefault(name, "");
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }
}
