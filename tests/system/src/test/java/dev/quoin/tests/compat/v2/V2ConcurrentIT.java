package dev.quoin.tests.compat.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs concurrent v2 clients on three members, with etcd 3.5 as the sequential specification.
 * {@code -Dquoin.v2.seeds=100} sets the number of histories, and {@code -Dquoin.v2.seed} the first seed. A seed
 * determines the clients' choices, but not how their requests interleave.
 */
class V2ConcurrentIT {
    private static final long FIRST_SEED = Seeds.of("quoin.v2.seed");
    private static final int SEEDS = Integer.getInteger("quoin.v2.seeds", 1);
    private static final int MEMBERS = 3;
    private static final int CLIENTS = 6;
    private static final int REQUESTS_PER_CLIENT = 60;

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    /** The highest index that any client has received. */
    private final AtomicLong acknowledged = new AtomicLong();

    @BeforeAll
    static void start() {
        assumeTrue(ServerProgram.underTest().isQuoin(), "only Quoin has the v2 plugin");
        cluster = ProcessCluster.of(directory, MEMBERS).flag("--transport", "grpc,http,v2");
        cluster.launch().nodes().forEach(Node::awaitReady);
    }

    @AfterEach
    void stopClients() {
        threads.shutdownNow();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void concurrentHistoriesMatchEtcd35() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        assumeTrue(Peer.require().version().equals("3.5"), "only etcd 3.5 serves the v2 API");
        NodeSpec spec = NodeSpec.of(Peer.require().server(), directory.resolve("etcd"));
        try (Node etcd = spec.flag("--enable-v2", "true").start()) {
            for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
                try {
                    compare(seed, etcd);
                } catch (Exception | AssertionError e) {
                    throw new AssertionError("-Dquoin.v2.seed=" + seed + ": " + e.getMessage(), e);
                }
            }
        }
    }

    private void compare(long seed, Node etcd) throws Exception {
        String root = "/seed" + Long.toUnsignedString(seed);
        V2Call first = send(0, new V2Request("PUT", root + "/queue", "dir=true"));
        Future<List<V2Call>> events = threads.submit(() -> watch(root, first.index()));
        SplittableRandom random = new SplittableRandom(seed);
        List<Future<List<V2Call>>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            int member = i;
            V2Generator generator = new V2Generator(random.split(), root, "client" + i);
            clients.add(threads.submit(() -> run(member, generator)));
        }
        List<V2Call> history = new ArrayList<>(List.of(first));
        for (Future<List<V2Call>> client : clients) {
            history.addAll(client.get());
        }
        history.add(send(0, new V2Request("PUT", root + "/end", "value=end")));
        history.add(send(1, V2Request.list(root)));
        new V2Replay(etcd, root).compare(history, events.get(1, TimeUnit.MINUTES));
    }

    private List<V2Call> run(int member, V2Generator generator) {
        List<V2Call> calls = new ArrayList<>();
        for (int i = 0; i < REQUESTS_PER_CLIENT; i++) {
            calls.add(send(member, generator.next()));
            generator.observe(calls.getLast());
        }
        return calls;
    }

    /** Collects all events up to the final write, and asks another member for each. */
    private static List<V2Call> watch(String root, long from) {
        List<V2Call> events = new ArrayList<>();
        long index = from;
        do {
            V2Call event = V2Request.watch(root, index).send(cluster.node(events.size() % MEMBERS));
            assertThat(event.status()).as("%s", event).isEqualTo(200);
            events.add(event);
            index = event.node().get("modifiedIndex").getAsLong() + 1;
        } while (!events.getLast().key().endsWith("/end"));
        return events;
    }

    /** Sends a request, and checks that it takes effect after all requests that have already returned. */
    private V2Call send(int member, V2Request request) {
        long before = acknowledged.get();
        V2Call call = request.send(cluster.node(member % MEMBERS));
        assertThat(call.status()).as("%s", call).isLessThan(500);
        assertThat(call.index()).as("%s", call).isGreaterThanOrEqualTo(call.isWrite() ? before + 1 : before);
        acknowledged.accumulateAndGet(call.index(), Math::max);
        return call;
    }

    @Test
    void renewingDirectoryDoesNotRestoreDeletedKey() throws Exception {
        send(0, new V2Request("PUT", "/renewed", "dir=true&ttl=9000"));
        V2Request renew = new V2Request("PUT", "/renewed", "dir=true&ttl=9000&prevExist=true");
        for (int round = 0; round < 12; round++) {
            V2Call written = send(round, new V2Request("PUT", "/renewed/key", "value=1"));
            int other = round + 1;
            Future<V2Call> renewal = threads.submit(() -> send(other, renew));
            V2Call deletion = send(round, new V2Request("DELETE", "/renewed/key", "", written.index()));
            assertThat(deletion.status()).as("%s", deletion).isEqualTo(200);
            assertThat(renewal.get().status()).isEqualTo(200);
            assertThat(send(round, V2Request.list("/renewed/key")).status()).isEqualTo(404);
        }
    }
}
