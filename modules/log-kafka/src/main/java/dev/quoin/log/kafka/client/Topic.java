package dev.quoin.log.kafka.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log's topic, which is created if it is missing and validated before use. Thread-safe. */
public final class Topic implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Topic.class);

    private final Brokers brokers;
    private final TopicPartition partition;
    private final short replicas;
    private final TopicSettings settings;
    private final AdminLink admin;
    private final AtomicBoolean examined = new AtomicBoolean();
    /** The topic's ID since this client first saw it. */
    @GuardedBy("this")
    private @Nullable Uuid id;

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

    /** Returns the topic's only partition. */
    public TopicPartition partition() {
        return partition;
    }

    /**
     * Ensures that the topic exists and has safe settings. After a success it does not contact Kafka until
     * {@link #reexamine} is called.
     *
     * @throws ClusterException {@code IO} if Kafka is unreachable, {@code UNSUPPORTED} naming the unsafe settings, or
     *     {@code CORRUPT} if the topic was deleted
     */
    public synchronized void require() {
        if (examined.getAndSet(true)) {
            return;
        }
        try {
            TopicDescription description = describe();
            if (description != null) {
                examine(description);
            } else if (id == null) {
                create();
            } else {
                throw deleted();
            }
        } catch (RuntimeException e) {
            reexamine();
            throw e;
        }
    }

    /** Makes the next {@link #require} examine the topic again. Does not block. */
    public void reexamine() {
        examined.set(false);
    }

    /** Returns null if the topic does not exist. */
    private @Nullable TopicDescription describe() {
        try {
            return admin.call(client ->
                            client.describeTopics(List.of(partition.topic())).allTopicNames())
                    .get(partition.topic());
        } catch (ClusterException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return null;
            }
            throw e;
        }
    }

    @GuardedBy("this")
    private void create() {
        NewTopic made = new NewTopic(partition.topic(), 1, replicas).configs(settings.forNew(!tracksEligibleLeaders()));
        try {
            id = admin.call(client -> client.createTopics(List.of(made)).topicId(partition.topic()));
        } catch (ClusterException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
            // Another member created the topic first.
            TopicDescription description = describe();
            if (description == null) {
                throw brokers.failure(Reason.IO, "topic " + partition.topic() + " is still being created");
            }
            examine(description);
        }
    }

    @GuardedBy("this")
    private void examine(TopicDescription description) {
        // By default, a broker recreates a deleted topic as soon as a producer asks for it.
        if (id != null && !id.equals(description.topicId())) {
            throw deleted();
        }
        if (description.partitions().size() != 1) {
            throw unfit("it has " + description.partitions().size() + " partitions, and must have one");
        }
        // A broker caps min.insync.replicas at the topic's replication factor, so the replication factor must be
        // checked too.
        int actualReplicas = description.partitions().getFirst().replicas().size();
        if (actualReplicas < settings.copies()) {
            throw unfit("its replication factor is " + actualReplicas + ", and must be at least " + settings.copies()
                    + ": add replicas, or set --kafka-one-copy to accept a single copy");
        }
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
        Map<String, String> actual = new HashMap<>();
        admin.call(client -> client.describeConfigs(List.of(topic)).all())
                .values()
                .forEach(config -> config.entries().forEach(entry -> actual.put(entry.name(), entry.value())));
        String missing = settings.missing(actual);
        if (!missing.isEmpty()) {
            throw unfit("it may lose or refuse records: set " + missing);
        }
        if (id == null && !TopicSettings.flushesEachRecord(actual) && !tracksEligibleLeaders()) {
            LOG.atWarn()
                    .addKeyValue("topic", partition.topic())
                    .log("a power failure of one Kafka broker can lose acknowledged writes;"
                            + " enable eligible leader replicas, or set flush.messages=1 on the topic");
        }
        id = description.topicId();
    }

    /**
     * Returns true if eligible leader replicas (KIP-966) are enabled. Without this feature, the last in-sync replica
     * becomes the leader again after a power failure, even if it lost unflushed records. The other replicas then
     * truncate their copies of those records.
     */
    private boolean tracksEligibleLeaders() {
        FinalizedVersionRange version = admin.call(
                        client -> client.describeFeatures().featureMetadata())
                .finalizedFeatures()
                .get("eligible.leader.replicas.version");
        return version != null && version.maxVersionLevel() > 0;
    }

    private ClusterException deleted() {
        return brokers.failure(Reason.CORRUPT, "topic " + partition.topic() + " was deleted: it lost records");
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
