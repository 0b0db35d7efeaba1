package dev.quoin.log.kafka;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigRange;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.log.SharedLogContext;
import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.log.kafka.client.Brokers;
import dev.quoin.log.kafka.client.Topic;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;

/** A topic of Apache Kafka as the log of a cluster. */
public final class KafkaLogProvider implements SharedLogProvider {
    /**
     * Kafka's clients log all their settings at startup. This reference keeps the logger and its level from being
     * garbage collected.
     */
    private static final Logger CLIENTS = Logger.getLogger("org.apache.kafka");

    /** For the service loader. */
    public KafkaLogProvider() {}

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public String description() {
        return "A topic of Apache Kafka as the log of the cluster.";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.builder()
                .key(
                        "servers",
                        ConfigType.LIST,
                        "localhost:9092",
                        "The brokers to ask first: broker1:9092,broker2:9092.")
                .key("topic", ConfigType.TEXT, "quoin-log", "The log's topic, which is made where there is none.")
                .key(
                        "replicas",
                        ConfigType.INTEGER,
                        "3",
                        "How many brokers hold a topic that is made.",
                        ConfigRange.between("1", "9"))
                .key(
                        "one-copy",
                        ConfigType.FLAG,
                        "false",
                        "Take a topic whose records count when a single broker has them.")
                .key(
                        "properties",
                        ConfigType.TEXT,
                        null,
                        "A file of further settings for Kafka's clients, such as users, passwords and certificates.")
                .key(
                        "timeout",
                        ConfigType.DURATION,
                        "5s",
                        "How long a request may take, with all attempts.",
                        ConfigRange.between("2s", "10m"))
                .build();
    }

    @Override
    public SharedLog open(ConfigValues config, SharedLogContext context) {
        CLIENTS.setLevel(Level.WARNING);
        boolean oneCopy = config.flag("one-copy");
        int replicas = (int) config.number("replicas");
        if (replicas < 2 && !oneCopy) {
            throw new ConfigException(
                    "--kafka-replicas=1 makes a topic with one copy: --kafka-one-copy says that it is enough");
        }
        Brokers brokers = Brokers.of(
                config.list("servers"),
                "quoin-%x-%x"
                        .formatted(
                                context.identity().clusterId(),
                                context.identity().memberId()),
                config.duration("timeout"),
                config.optionalText("properties").map(Path::of));
        Topic topic = new Topic(brokers, config.text("topic"), (short) replicas, oneCopy ? 1 : replicas / 2 + 1);
        try {
            topic.require();
        } catch (ClusterException e) {
            if (e.reason() != Reason.IO) {
                topic.close();
                throw new ConfigException("--kafka-servers: " + e.getMessage());
            }
        }
        return new KafkaLog(brokers, topic, context.host());
    }
}
