package dev.quoin.log.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.log.SharedLogContext;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.server.host.ThreadHost;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests topics that may lose records or have lost some. */
@Tag("full")
@ExtendWith(SharedBroker.class)
class UnsafeTopicTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The settings that the manual lists. */
    private static final Map<String, String> SETTINGS = Map.of(
            "min.insync.replicas", "2",
            "unclean.leader.election.enable", "false",
            "cleanup.policy", "delete",
            "retention.ms", "-1",
            "retention.bytes", "-1",
            "max.message.bytes", "16842752",
            "compression.type", "producer");

    private static Admin admin;

    @BeforeAll
    static void connect() {
        admin = Admin.create(Map.of("bootstrap.servers", SharedBroker.endpoint()));
    }

    @AfterAll
    static void disconnect() {
        if (admin != null) {
            admin.close();
        }
    }

    @Test
    void rejectsTopicWithOneReplica() throws Exception {
        create("single");
        assertThatThrownBy(() -> open(Map.of("servers", SharedBroker.endpoint(), "topic", "single", "timeout", "60s"))
                        .close())
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("topic single", "replication factor is 1", "--kafka-one-copy");
    }

    /**
     * The engine resends a failed append unless the reason is TIMEOUT. An append that fails with any other reason must
     * therefore not be stored.
     */
    @Test
    void appendToRecreatedTopicIsStoredAtMostOnce() throws Exception {
        try (SharedLog log = openOneCopy("recreated")) {
            assertThat(append(log, 0, 3).get()).isEqualTo(3);
            admin.deleteTopics(List.of("recreated")).all().get();
            create("recreated");

            Reason first = reason(append(log, 3, 5));
            long stored = end("recreated");
            if (stored > 0) {
                assertThat(first).isEqualTo(Reason.TIMEOUT);
            }
            for (int retry = 0; retry < 3; retry++) {
                assertThat(reason(append(log, 3, 5))).isEqualTo(Reason.CORRUPT);
            }
            assertThat(end("recreated")).isEqualTo(stored);
        }
    }

    @Test
    void newAndExistingTopicsAreFlushedUnlessThatIsTurnedOff() throws Exception {
        openOneCopy("flushed").close();
        assertThat(flushInterval("flushed")).isEqualTo("1");

        open(Map.of(
                        "servers",
                        SharedBroker.endpoint(),
                        "topic",
                        "unflushed",
                        "replicas",
                        "1",
                        "one-copy",
                        "true",
                        "no-flush",
                        "true"))
                .close();
        assertThat(flushInterval("unflushed")).isNotEqualTo("1");

        openOneCopy("unflushed").close();
        await(() -> flushInterval("unflushed").equals("1"));
    }

    @Test
    void rejectsCredentialsInAddressWithoutPrintingThem() {
        assertThatThrownBy(() -> open(Map.of("servers", "me:secret@" + SharedBroker.endpoint())))
                .hasMessageContaining("--kafka-properties")
                .hasMessageNotContaining("secret");
    }

    private static SharedLog openOneCopy(String topic) {
        return open(Map.of(
                "servers",
                SharedBroker.endpoint(),
                "topic",
                topic,
                "replicas",
                "1",
                "one-copy",
                "true",
                "timeout",
                "20s"));
    }

    private static SharedLog open(Map<String, String> config) {
        KafkaLogProvider provider = new KafkaLogProvider();
        return provider.open(
                provider.configSpec().read(config), new SharedLogContext(new ThreadHost(), new MemberIdentity(1, 1)));
    }

    private static CompletableFuture<Long> append(SharedLog log, long known, int records) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        log.append(known, Collections.nCopies(records, "record".getBytes(UTF_8)), new Completion<>() {
            @Override
            public void done(Long position) {
                result.complete(position);
            }

            @Override
            public void failed(ClusterException cause) {
                result.completeExceptionally(cause);
            }
        });
        return result.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static Reason reason(CompletableFuture<Long> append) {
        Throwable failure = append.handle((position, cause) -> cause).join();
        assertThat(failure).isInstanceOf(ClusterException.class);
        return ((ClusterException) failure).reason();
    }

    private static void create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(SETTINGS)))
                .all()
                .get();
        await(() -> end(topic) == 0);
    }

    private static long end(String topic) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static String flushInterval(String topic) throws Exception {
        await(() -> end(topic) == 0);
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get("flush.messages")
                .value();
    }

    /** Waits until the broker has received a change from the controller. */
    private static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        ExecutionException last = null;
        while (System.nanoTime() < deadline) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (ExecutionException e) {
                last = e;
            }
            LockSupport.parkNanos(10_000_000);
        }
        throw new AssertionError("not true within " + TIMEOUT, last);
    }
}
