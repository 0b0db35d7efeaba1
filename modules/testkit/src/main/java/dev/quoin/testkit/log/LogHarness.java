package dev.quoin.testkit.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.log.SharedLogContext;
import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.MemberIdentity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Manages one initially empty log and its clients, and provides helpers for tests. */
public final class LogHarness implements AutoCloseable {
    private static final long CLUSTER = 0xc1;
    private static final int MAX_BYTES = 1 << 20;

    private final SharedLogProvider provider;
    private final Map<String, String> config;
    private final Map<String, String> unreachable;
    private final Optional<Runnable> serviceRestart;
    private final Function<Map<String, String>, List<Map<String, String>>> failingProxies;
    private final KitHost host = new KitHost();
    private final List<SharedLog> clients = new ArrayList<>();

    LogHarness(SharedLogProvider provider, Map<String, String> config, Map<String, String> unreachable) {
        this(provider, config, unreachable, Optional.empty());
    }

    LogHarness(
            SharedLogProvider provider,
            Map<String, String> config,
            Map<String, String> unreachable,
            Optional<Runnable> serviceRestart) {
        this(provider, config, unreachable, serviceRestart, log -> List.of());
    }

    LogHarness(
            SharedLogProvider provider,
            Map<String, String> config,
            Map<String, String> unreachable,
            Optional<Runnable> serviceRestart,
            Function<Map<String, String>, List<Map<String, String>>> failingProxies) {
        this.provider = provider;
        this.config = config;
        this.unreachable = unreachable;
        this.serviceRestart = serviceRestart;
        this.failingProxies = failingProxies;
    }

    SharedLogProvider provider() {
        return provider;
    }

    Map<String, String> config() {
        return config;
    }

    KitHost host() {
        return host;
    }

    Map<String, String> unreachable() {
        return unreachable;
    }

    Optional<Runnable> serviceRestart() {
        return serviceRestart;
    }

    List<Map<String, String>> failingProxies() {
        return failingProxies.apply(config);
    }

    /** Opens a client of the log. */
    SharedLog open() {
        return open(config);
    }

    SharedLog open(Map<String, String> texts) {
        MemberIdentity member = new MemberIdentity(CLUSTER, clients.size() + 1L);
        SharedLog client = provider.open(provider.configSpec().read(texts), new SharedLogContext(host, member));
        clients.add(client);
        return client;
    }

    /** Appends the strings as records, and returns the position of the last record. */
    static long append(SharedLog log, String... records) {
        Reply<Long> reply = new Reply<>();
        log.append(0, Arrays.stream(records).map(text -> text.getBytes(UTF_8)).toList(), reply);
        return reply.result();
    }

    static ClusterException.Reason appendFails(SharedLog log, long known) {
        Reply<Long> reply = new Reply<>();
        log.append(known, List.of(new byte[] {1}), reply);
        return reply.reason();
    }

    static void trim(SharedLog log, long upTo) {
        Reply<Long> reply = new Reply<>();
        log.trim(upTo, reply);
        assertThat(reply.result()).isEqualTo(upTo);
    }

    /** Reads one batch. */
    static LogBatch read(SharedLog log, long after) {
        Reply<LogBatch> reply = new Reply<>();
        log.read(after, MAX_BYTES, reply);
        return reply.result();
    }

    /** Reads up to a position, in as many batches as needed. */
    static List<String> readUpTo(SharedLog log, long after, long last) {
        List<String> found = new ArrayList<>();
        for (long at = after; at < last; ) {
            LogBatch batch = read(log, at);
            assertThat(batch.first()).as("a gap after position %d", at).isEqualTo(at + 1);
            assertThat(batch.records()).as("the records read after %d", at).isNotEmpty();
            batch.records().forEach(record -> found.add(new String(record, UTF_8)));
            at += batch.records().size();
        }
        return found;
    }

    @Override
    public void close() {
        clients.forEach(SharedLog::close);
        assertThat(host.failures()).isEmpty();
    }
}
