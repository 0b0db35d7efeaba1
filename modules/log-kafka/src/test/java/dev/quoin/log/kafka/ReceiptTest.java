package dev.quoin.log.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.log.kafka.client.Brokers;
import dev.quoin.log.kafka.client.Topic;
import dev.quoin.testkit.consensus.Answer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which of the producer's errors count as certain refusals. No client connects to a broker. */
class ReceiptTest {
    private final Brokers brokers = new Brokers(List.of(), "test", Duration.ofSeconds(1), Map.of());
    private final Topic topic = new Topic(brokers, "log", (short) 1, 1, true);
    private final Answer<Long> result = new Answer<>();
    private final Receipt receipt = new Receipt(brokers, new KnownEnd(brokers, topic), 0, result);

    static Stream<Exception> refusals() {
        return Stream.of(new RecordTooLargeException(), new TopicAuthorizationException("log"), new TimeoutException());
    }

    static Stream<Exception> others() {
        return Stream.of(new UnknownServerException(), new KafkaException(), new IllegalStateException());
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void refusalBeforeQueuingIsCertain(Exception error) {
        receipt.expect().onCompletion(null, error);
        assertFailsWith(Reason.IO);
    }

    @ParameterizedTest
    @MethodSource("others")
    void otherErrorIsAnUnknownOutcome(Exception error) {
        receipt.expect().onCompletion(null, error);
        assertFailsWith(Reason.TIMEOUT);
    }

    @ParameterizedTest
    @MethodSource({"refusals", "others"})
    void errorAfterQueuingIsAnUnknownOutcome(Exception error) throws InterruptedException {
        Callback callback = receipt.expect();
        Thread.startVirtualThread(() -> callback.onCompletion(null, error)).join();
        assertFailsWith(Reason.TIMEOUT);
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void refusalAfterStoredRecordIsAnUnknownOutcome(Exception error) {
        receipt.expect().onCompletion(new RecordMetadata(topic.partition(), 0, 0, 0, 0, 1), null);
        receipt.expect().onCompletion(null, error);
        assertFailsWith(Reason.TIMEOUT);
    }

    private void assertFailsWith(Reason reason) {
        receipt.allSent();
        assertThat(result.failure()).isEqualTo(reason);
    }
}
