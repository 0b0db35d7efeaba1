package dev.quoin.log.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.log.SharedLogContext;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.host.ThreadHost;
import dev.quoin.server.metrics.PrometheusMeters;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A test client that uses the log as a consensus engine does. */
final class Client implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final SharedLog log;
    private final ThreadHost host;
    private final CompletableFuture<Integer> exit = new CompletableFuture<>();

    Client(long member, Map<String, String> config) {
        PostgresLogProvider provider = new PostgresLogProvider();
        host = new ThreadHost(new PrometheusMeters(false), new FileDisk(), exit::complete);
        log = provider.open(
                provider.configSpec().read(config), new SharedLogContext(host, new MemberIdentity(0xc1, member)));
    }

    /**
     * Returns the configuration for a test database.
     *
     * @param folder the directory for the password file
     */
    static Map<String, String> config(Path folder, String endpoints) {
        try {
            Path password = Files.writeString(folder.resolve("password"), PostgresServer.PASSWORD + "\n");
            return Map.of(
                    "url",
                    "jdbc:postgresql://" + endpoints + "/postgres",
                    "user",
                    PostgresServer.USER,
                    "password-file",
                    password.toString(),
                    "one-copy",
                    "true",
                    "timeout",
                    "3s");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void syncStoreThrough(Runnable task) {
        host.syncStoreThrough(task);
    }

    /** Returns the code with which the log would have ended the process. */
    CompletableFuture<Integer> exit() {
        return exit;
    }

    CompletableFuture<Long> append(long known, String... records) {
        Answer<Long> answer = new Answer<>();
        log.append(
                known, Arrays.stream(records).map(text -> text.getBytes(UTF_8)).toList(), answer);
        return answer.future;
    }

    CompletableFuture<Long> appendAnchored(long known, String anchor, String record) {
        Answer<Long> answer = new Answer<>();
        log.appendAnchored(known, anchor.getBytes(UTF_8), List.of(record.getBytes(UTF_8)), answer);
        return answer.future;
    }

    CompletableFuture<List<String>> appendAndRead(long known, String anchor, String record) {
        Answer<LogBatch> answer = new Answer<>();
        log.appendAndRead(known, anchor.getBytes(UTF_8), List.of(record.getBytes(UTF_8)), answer);
        return texts(answer);
    }

    CompletableFuture<List<String>> read(long after) {
        Answer<LogBatch> answer = new Answer<>();
        log.read(after, 1 << 20, answer);
        return texts(answer);
    }

    private static CompletableFuture<List<String>> texts(Answer<LogBatch> answer) {
        return answer.future.thenApply(batch -> batch.records().stream()
                .map(record -> new String(record, UTF_8))
                .toList());
    }

    private static final class Answer<T> implements Completion<T> {
        private final CompletableFuture<T> future = new CompletableFuture<>();

        @Override
        public void done(T result) {
            future.complete(result);
        }

        @Override
        public void failed(ClusterException cause) {
            future.completeExceptionally(cause);
        }
    }

    static <T> T result(CompletableFuture<T> answer) {
        assertThat(answer).succeedsWithin(PATIENCE);
        return answer.join();
    }

    static ClusterException failure(CompletableFuture<?> answer) {
        return (ClusterException) assertThat(answer)
                .failsWithin(PATIENCE)
                .withThrowableOfType(java.util.concurrent.ExecutionException.class)
                .actual()
                .getCause();
    }

    @Override
    public void close() {
        log.close();
    }
}
