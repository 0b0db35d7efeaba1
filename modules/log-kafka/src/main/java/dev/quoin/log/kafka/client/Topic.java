package dev.quoin.log.kafka.client;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The log's topic, which is created if it is missing and validated before use. Thread-safe. */
public final class Topic implements AutoCloseable {
    private final Brokers brokers;
    private final TopicPartition partition;
    private final short replicas;
    private final TopicSettings settings;
    private final AdminLink admin;
    private boolean examined;

    /**
     * Creates a handle without contacting Kafka.
     *
     * @param copies the minimum number of in-sync replicas
     */
    public Topic(Brokers brokers, String name, short replicas, int copies) {
        this.brokers = brokers;
        this.admin = new AdminLink(brokers);
        this.partition = new TopicPartition(name, 0);
        this.replicas = replicas;
        this.settings = new TopicSettings(copies);
    }

    /** Returns the one partition. */
    public TopicPartition partition() {
        return partition;
    }

    /**
     * Ensures that the topic exists and has safe settings. After the first success it does not contact Kafka.
     *
     * @throws ClusterException {@code IO} if Kafka is unreachable, or {@code UNSUPPORTED} naming the unsafe settings
     */
    public synchronized void require() {
        if (examined) {
            return;
        }
        if (!exists()) {
            create();
        } else {
            examine();
        }
        examined = true;
    }

    private boolean exists() {
        Collection<TopicDescription> found;
        try {
            found = admin.call(client ->
                            client.describeTopics(List.of(partition.topic())).allTopicNames())
                    .values();
        } catch (ClusterException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return false;
            }
            throw e;
        }
        for (TopicDescription description : found) {
            if (description.partitions().size() != 1) {
                throw unfit("it has " + description.partitions().size() + " partitions, and must have one");
            }
        }
        return true;
    }

    private void create() {
        NewTopic made = new NewTopic(partition.topic(), 1, replicas).configs(settings.forNew());
        try {
            admin.call(client -> client.createTopics(List.of(made)).all());
        } catch (ClusterException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
            // Another member created the topic first.
            examine();
        }
    }

    private void examine() {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
        Map<String, String> actual = new HashMap<>();
        admin.call(client -> client.describeConfigs(List.of(topic)).all())
                .values()
                .forEach(config -> config.entries().forEach(entry -> actual.put(entry.name(), entry.value())));
        String missing = settings.missing(actual);
        if (!missing.isEmpty()) {
            throw unfit("it may lose or refuse records: set " + missing);
        }
    }

    private ClusterException unfit(String why) {
        return brokers.failure(Reason.UNSUPPORTED, "topic " + partition.topic() + ": " + why);
    }

    /** Returns the position of the last record, or 0. */
    public long end() {
        return admin.call(client -> client.listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition))
                .offset();
    }

    /** Deletes the records up to a position. */
    public KafkaFuture<Void> trim(long upTo) {
        return admin.client()
                .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(upTo)))
                .all();
    }

    /** Closes the admin client and aborts pending requests. */
    @Override
    public void close() {
        admin.close();
    }
}
