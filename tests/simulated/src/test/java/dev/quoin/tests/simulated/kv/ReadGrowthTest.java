package dev.quoin.tests.simulated.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.api.host.Host;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.fixture.CountedReads;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.fixture.TunedHost;
import dev.quoin.core.snapshot.BackendHome;
import dev.quoin.core.store.Compaction;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.node.Node;
import dev.quoin.node.NodeEnvironment;
import dev.quoin.protocol.election.CampaignRequest;
import dev.quoin.protocol.election.LeaderRequest;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RangeStreamResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import dev.quoin.tests.simulated.fixture.ScriptedLog;
import dev.quoin.tests.simulated.fixture.SimulatedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Counts the rows and bytes that each RPC and background task reads at two store sizes, and limits their growth. */
@Tag("full")
class ReadGrowthTest {
    private static final int KEYS = 3000;
    private static final int FACTOR = 4;
    private static final int PAGE = 100;
    private static final int VALUE_BYTES = 500;
    /** A count scans the two blocks of keys at the edges of its range. */
    private static final int EDGE_ROWS = 2 * 2048 + 2 * PAGE;

    private static final ByteString FROM = ByteString.copyFromUtf8("/pods/");
    private static final ByteString TO = ByteString.copyFromUtf8("/pods0");
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(FROM).setRangeEnd(TO).build();

    /** {@code SEQUENTIAL} is linear, with far fewer lookups than versions. */
    private enum Growth {
        CONSTANT,
        EDGES,
        LINEAR,
        SEQUENTIAL
    }

    private record Cost(Growth growth, long rows, long bytes, long lookups) {}

    @Test
    void readsGrowNoFasterThanTheirResults() throws Throwable {
        Map<String, Cost> small = new Workload(KEYS).run();
        Map<String, Cost> large = new Workload(FACTOR * KEYS).run();
        List<String> excessive = new ArrayList<>();
        large.forEach((name, cost) -> {
            Cost before = small.get(name);
            boolean isLinear = before.rows > KEYS / 2 && grewAtMost(before, cost, FACTOR * 1.25);
            boolean holds = switch (cost.growth) {
                case CONSTANT -> grewAtMost(before, cost, 1.1);
                case EDGES -> cost.rows <= EDGE_ROWS;
                case LINEAR -> isLinear;
                case SEQUENTIAL -> isLinear && cost.lookups < FACTOR * KEYS / 10;
            };
            if (!holds) {
                excessive.add(name + ": " + before + ", then " + cost);
            }
        });
        assertThat(excessive).isEmpty();
    }

    private static boolean grewAtMost(Cost small, Cost large, double factor) {
        return large.rows <= factor * small.rows + 50 && large.bytes <= factor * small.bytes + 5000;
    }

    /** One member whose keys were each written twice, in random order. */
    private static final class Workload implements BackendHome {
        private final NodeFixture.SimulatedHome machine = new NodeFixture.SimulatedHome();
        private final CountedReads reads = new CountedReads();
        private final StorageBackend backend = reads.of(machine.open());
        private final Map<String, Cost> costs = new LinkedHashMap<>();
        private final int keys;
        private final long past;
        private SimulatedNode node;

        Workload(int keys) throws IOException {
            this.keys = keys;
            past = keys + 1L;
            machine.host.disk().createDirectories(scratchDirectory());
            Store store = Store.open(backend);
            for (int i = 0; i < 2 * keys; i++) {
                StoreTxn txn = store.begin();
                txn.put(key(i * 7919 % keys).toByteArray(), new byte[2 * VALUE_BYTES], 0, (1 + i % 2) * VALUE_BYTES, 0);
                txn.endRequest();
                store.commit(txn, 0);
            }
        }

        Map<String, Cost> run() throws Throwable {
            measure("start", Growth.CONSTANT, this::start);
            measure("idle", Growth.CONSTANT, () -> pass(Duration.ofMinutes(2)));
            measure("first page", Growth.EDGES, () -> call(EtcdMethods.KV_RANGE, page(0, 0)));
            measure(
                    "count",
                    Growth.EDGES,
                    () -> call(
                            EtcdMethods.KV_RANGE,
                            ALL.toBuilder().setCountOnly(true).build()));
            measure("list", Growth.SEQUENTIAL, () -> list(2L * keys + 1, 1));
            measure("past list", Growth.SEQUENTIAL, () -> list(past, 1));
            measure("past list over three members", Growth.SEQUENTIAL, () -> list(past + 1, 3));
            measure("streamed past list", Growth.SEQUENTIAL, this::streamedList);
            measure("recent watch", Growth.CONSTANT, () -> briefly(EtcdMethods.WATCH, watch(2L * keys - PAGE)));
            measure("old watch", Growth.LINEAR, () -> briefly(EtcdMethods.WATCH, watch(past)));
            for (EtcdMethods method : EtcdMethods.values()) {
                Growth growth = switch (method) {
                    case MAINTENANCE_HASH, MAINTENANCE_HASH_KV, MAINTENANCE_SNAPSHOT, QUOTAS_SET -> Growth.SEQUENTIAL;
                    default -> Growth.CONSTANT;
                };
                // A compaction would start the corruption check in the middle of another measurement.
                if (method != EtcdMethods.KV_COMPACT) {
                    measure(method.name(), growth, () -> briefly(method, request(method)));
                }
            }
            measure("compaction and corruption check", Growth.SEQUENTIAL, () -> {
                call(
                        EtcdMethods.KV_COMPACT,
                        CompactionRequest.newBuilder()
                                .setRevision(past + keys / 2)
                                .build());
                pass(Duration.ofMinutes(2));
            });
            measure(
                    "hash after a compaction",
                    Growth.SEQUENTIAL,
                    () -> call(EtcdMethods.MAINTENANCE_HASH_KV, HashKVRequest.getDefaultInstance()));
            measure(
                    "range deletion",
                    Growth.LINEAR,
                    () -> call(
                            EtcdMethods.KV_DELETE_RANGE,
                            DeleteRangeRequest.newBuilder()
                                    .setKey(FROM)
                                    .setRangeEnd(TO)
                                    .build()));
            measure("list of deleted keys", Growth.SEQUENTIAL, () -> list(2L * keys, 1));
            measure("resumed compaction", Growth.SEQUENTIAL, this::resumeCompaction);
            node.close();
            return costs;
        }

        private void start() {
            SimHost host = machine.host;
            Host tuned = TunedHost.of(
                    host, "core.sort-bytes=1000000,core.own-leaf-bytes=900,core.scan-above-bytes=1", () -> 0);
            node = new SimulatedNode(
                    host,
                    new Node(
                            NodeFixture.config(),
                            new NodeEnvironment(
                                    tuned, this, machine.environment().peers(), List.of()),
                            state -> new ScriptedLog(
                                    host, state, NodeFixture.IDENTITY.memberId(), NodeFixture.FOUNDERS.changes())));
            node.awaitReady();
        }

        /** Returns a request that uses keys or leases if the method can, and otherwise an empty one. */
        private MessageLite request(EtcdMethods method) {
            PutRequest put =
                    PutRequest.newBuilder().setKey(key(1)).setPrevKv(true).build();
            return switch (method) {
                case KV_RANGE, KV_RANGE_STREAM ->
                    RangeRequest.newBuilder().setKey(key(1)).setRevision(past).build();
                case KV_PUT -> put;
                case KV_DELETE_RANGE ->
                    DeleteRangeRequest.newBuilder()
                            .setKey(key(2))
                            .setRangeEnd(key(9))
                            .build();
                case KV_TXN ->
                    TxnRequest.newBuilder()
                            .addCompare(Compare.newBuilder().setKey(key(1)))
                            .addFailure(RequestOp.newBuilder().setRequestPut(put))
                            .build();
                case WATCH -> watch(0);
                case LEASE_GRANT ->
                    LeaseGrantRequest.newBuilder().setID(1).setTTL(600).build();
                case LEASE_REVOKE -> LeaseRevokeRequest.newBuilder().setID(1).build();
                case LOCK_LOCK -> LockRequest.newBuilder().setName(TO).build();
                case ELECTION_CAMPAIGN ->
                    CampaignRequest.newBuilder().setName(TO.concat(TO)).build();
                case ELECTION_LEADER, ELECTION_OBSERVE ->
                    LeaderRequest.newBuilder().setName(TO).build();
                case QUOTAS_SET ->
                    QuotaRule.newBuilder().setPrefix(FROM).setMaxKeys(1_000_000).build();
                default -> RangeRequest.getDefaultInstance();
            };
        }

        /** Reads the pages that one of several members gets from a client that uses them in turn. */
        private void list(long revision, int members) throws IOException {
            for (int first = 0; first < keys; first += members * PAGE) {
                check(first, RangeResponse.parseFrom(call(EtcdMethods.KV_RANGE, page(first, revision))));
            }
        }

        private void streamedList() throws IOException {
            for (int first = 0; first < keys; first += PAGE) {
                check(
                        first,
                        RangeStreamResponse.parseFrom(call(EtcdMethods.KV_RANGE_STREAM, page(first, past + 2)))
                                .getRangeResponse());
            }
        }

        private void check(int first, RangeResponse page) {
            assertThat(page.getCount()).isEqualTo(keys - first);
            assertThat(page.getMore()).isEqualTo(first + PAGE < keys);
        }

        private void resumeCompaction() {
            Store store = Store.open(backend);
            StoreTxn txn = store.begin();
            txn.compact(store.revision());
            store.commit(txn, backend.appliedIndex());
            new Compaction(store, PAGE, machine.host.clock()).step();
            for (Compaction resumed = new Compaction(store, PAGE, machine.host.clock()); resumed.isPending(); ) {
                resumed.step();
            }
        }

        private void measure(String name, Growth growth, Executable action) throws Throwable {
            reads.rows = reads.bytes = reads.lookups = 0;
            action.execute();
            costs.put(name, new Cost(growth, reads.rows, reads.bytes, reads.lookups));
        }

        private ByteString call(EtcdMethods method, MessageLite request) {
            RecordedCall call = node.call(method, request, Map.of());
            assertThat(call.isOk()).as(call.text()).isTrue();
            return call.messages().getLast();
        }

        private void briefly(EtcdMethods method, MessageLite request) {
            RecordedCall call = node.begin(method, request, Map.of());
            pass(Duration.ofSeconds(1));
            if (!call.isEnded()) {
                node.loop().offer(call::cancel);
            }
        }

        private void pass(Duration time) {
            machine.host.simulation().runFor(time);
        }

        @Override
        public StorageBackend open() {
            return backend;
        }

        @Override
        public Staged stage() {
            return machine.stage();
        }

        @Override
        public Path scratchDirectory() {
            return Path.of("/scratch");
        }
    }

    private static RangeRequest page(int first, long revision) {
        ByteString from = first == 0 ? FROM : key(first - 1).concat(ByteString.copyFrom(new byte[1]));
        return ALL.toBuilder().setKey(from).setLimit(PAGE).setRevision(revision).build();
    }

    private static WatchRequest watch(long from) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(FROM)
                        .setRangeEnd(TO)
                        .setStartRevision(from)
                        .setPrevKv(true))
                .build();
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("/pods/%06d".formatted(number));
    }
}
