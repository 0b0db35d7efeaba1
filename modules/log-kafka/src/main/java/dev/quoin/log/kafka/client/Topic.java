package dev.quoin.log.kafka.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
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
     * @param flush whether brokers must write each record to disk before they acknowledge it
     */
    public Topic(Brokers brokers, String name, short replicas, int copies, boolean flush) {
        this.brokers = brokers;
        this.admin = new AdminLink(brokers);
        this.partition = new TopicPartition(name, 0);
        this.replicas = replicas;
        this.settings = new TopicSettings(copies, flush);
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
        NewTopic made = new NewTopic(partition.topic(), 1, replicas).configs(settings.forNew());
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
        if (settings.flush() && !TopicSettings.flushesEachRecord(actual)) {
            enableFlush(topic);
        }
        id = description.topicId();
    }

    /** Changes the topic instead of refusing it, because members have created topics without this setting. */
    private void enableFlush(ConfigResource topic) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(TopicSettings.FLUSH, "1"), AlterConfigOp.OpType.SET);
        try {
            admin.call(client -> client.incrementalAlterConfigs(Map.of(topic, List.of(change)))
                    .all());
        } catch (ClusterException e) {
            if (e.getCause() instanceof ApiException refusal && !(refusal instanceof RetriableException)) {
                throw unfit("a power failure may lose records, and this member may not change that: set "
                        + TopicSettings.FLUSH + "=1, or --kafka-no-flush to accept it");
            }
            throw e;
        }
        LOG.atInfo().addKeyValue("topic", topic.name()).log("set flush.messages=1 on the topic");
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
