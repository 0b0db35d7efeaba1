package dev.quoin.tests.simulated.quota;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Floods a member with generated requests, in virtual time. Each seed floods with one shape, and mixes in the others.
 * {@code -Dquoin.floods=N} runs N seeds for each shape.
 */
@Tag("full")
class GeneratedFloodTest {
    private static final int SHAPES = 19;
    private static final int KEYS = 300;
    private static final int STEPS = 60;
    private static final int STEPS_IN_10_SECONDS = 40;
    private static final Duration STEP = Duration.ofMillis(250);
    private static final String SECRET = "s3cr3t";
    private static final int BLOCKED_RELEASES_PER_SECOND = 10;

    private final NodeFixture fixture = new NodeFixture();
    private final ApiCaller operator = new ApiCaller(fixture, "10.0.0.8:4000", Map.of());
    private final List<Sent> sent = new ArrayList<>();
    private ApiCaller client = new ApiCaller(fixture, "10.0.0.7:4000", Map.of());
    private SplittableRandom random = new SplittableRandom(0);

    /** A request with the operations that it performs if it is served. */
    private record Shape(EtcdMethods method, String text, int reads, int writes) {}

    private record Sent(Shape shape, RecordedCall call) {
        /** Returns the number of times that the request was served. An error of the handler counts too. */
        int served() {
            return switch (shape.method) {
                case WATCH ->
                    (int) call.messages().stream().filter(Sent::isCreation).count();
                case KV_RANGE_STREAM -> call.messages().isEmpty() ? 0 : 1;
                default -> call.isEnded() && !call.text().contains("too many requests") ? 1 : 0;
            };
        }

        private static boolean isCreation(ByteString message) {
            try {
                WatchResponse response = WatchResponse.parseFrom(message);
                return response.getCreated() && !response.getCanceled();
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, SHAPES * Long.getLong("quoin.floods", 1));
    }

    @BeforeEach
    void fill() {
        operator.response(EtcdMethods.LEASE_GRANT, "ID: 1000 TTL: 6000");
        for (int i = 1; i <= KEYS; i++) {
            operator.response(EtcdMethods.LEASE_GRANT, "TTL: 6000 ID: " + i);
            operator.response(EtcdMethods.KV_PUT, leased(i) + " value: '" + SECRET + "' lease: " + i);
            operator.response(EtcdMethods.KV_PUT, plain(i) + " value: '" + SECRET + "'");
        }
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noShapeGetsMoreThanTwiceItsRate(long seed) {
        random = new SplittableRandom(seed);
        int rate = random.nextInt(1, 13);
        limit("max_reads_per_second: " + rate + " max_writes_per_second: " + rate);
        List<Integer> reads = new ArrayList<>(List.of(0));
        List<Integer> writes = new ArrayList<>(List.of(0));

        flood(seed, () -> {
            reads.add(served(Shape::reads));
            writes.add(served(Shape::writes));
        });

        assertThat(mostIn10Seconds(reads)).as("reads of seed %d", seed).isLessThanOrEqualTo(20 * rate);
        assertThat(mostIn10Seconds(writes)).as("writes of seed %d", seed).isLessThanOrEqualTo(20 * rate);
        assertThat(reads.getLast() + writes.getLast()).as("progress").isGreaterThan(5 * rate);
    }

    /** With both rates, a read that counts as a write would go unnoticed. */
    @ParameterizedTest
    @MethodSource("seeds")
    void noShapeGetsMoreThanTwiceTheOnlyRate(long seed) {
        random = new SplittableRandom(seed);
        boolean isRead = shape((int) (seed % SHAPES)).reads > 0;
        int rate = random.nextInt(1, 13);
        limit((isRead ? "max_reads_per_second: " : "max_writes_per_second: ") + rate);
        List<Integer> totals = new ArrayList<>(List.of(0));

        flood(seed, () -> totals.add(served(isRead ? Shape::reads : Shape::writes)));

        assertThat(mostIn10Seconds(totals)).as("seed %d", seed).isLessThanOrEqualTo(20 * rate);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noShapeGetsDataDuringABlock(long seed) throws Exception {
        random = new SplittableRandom(seed);
        RecordedCall earlier = client.begin(EtcdMethods.WATCH, "create_request { key: '/' range_end: '0' }");
        pass(STEP);
        limit("block: true");
        List<Integer> writes = new ArrayList<>(List.of(0));

        flood(seed, () -> {
            operator.begin(EtcdMethods.KV_PUT, plain(anyKey()) + " value: '" + SECRET + "'");
            writes.add(served(Shape::writes));
        });

        assertThat(earlier.messages()).hasSize(1);
        assertThat(served(Shape::reads)).as("reads of seed %d", seed).isZero();
        assertThat(sent.stream().flatMap(request -> request.call.messages().stream()))
                .as("responses of seed %d", seed)
                .noneMatch(response -> response.toStringUtf8().contains(SECRET));
        assertThat(mostIn10Seconds(writes)).isLessThanOrEqualTo(20 * BLOCKED_RELEASES_PER_SECOND);
        ByteString plainKeys = operator.response(EtcdMethods.KV_RANGE, "key: '/plain/' range_end: '/plain0'");
        assertThat(RangeResponse.parseFrom(plainKeys).getKvsList())
                .hasSize(KEYS)
                .allMatch(kv -> kv.getValue().toStringUtf8().equals(SECRET));
    }

    private void flood(long seed, Runnable afterStep) {
        client = random.nextBoolean() ? client.asGoClient() : client;
        int main = (int) (seed % SHAPES);
        int burstStep = random.nextInt(STEPS / 2);
        for (int step = 0; step < STEPS; step++) {
            // The burst fills the memory for waiting calls.
            int count = step == burstStep ? 1500 : random.nextInt(20);
            for (int i = 0; i < count; i++) {
                send(shape(random.nextInt(20) == 0 ? random.nextInt(SHAPES) : main));
            }
            pass(STEP);
            afterStep.run();
        }
    }

    private void send(Shape shape) {
        Sent last = sent.isEmpty() ? null : sent.getLast();
        if (shape.method == EtcdMethods.WATCH
                && last != null
                && last.shape.method == EtcdMethods.WATCH
                && !last.call.isEnded()
                && random.nextInt(8) > 0) {
            client.send(last.call, shape.text);
        } else {
            Duration timeout = Duration.ofSeconds(random.nextBoolean() ? 1 : 60);
            sent.add(new Sent(shape, client.begin(shape.method, shape.text, timeout)));
        }
        pass(Duration.ofNanos(1000));
    }

    private Shape shape(int number) {
        String key = random.nextBoolean() ? leased(anyKey()) : plain(anyKey());
        String deletion = key + (random.nextInt(4) == 0 ? " prev_kv: true" : "");
        String range = "key: '/' range_end: '0' limit: 1";
        int count = 1 << random.nextInt(1, 7);
        return switch (number) {
            case 0 -> new Shape(EtcdMethods.KV_RANGE, random.nextBoolean() ? key : range, 1, 0);
            case 1 -> {
                String newest = " sort_target: CREATE sort_order: DESCEND max_create_revision: " + anyKey();
                yield new Shape(EtcdMethods.KV_RANGE, range + newest, 1, 0);
            }
            case 2 -> new Shape(EtcdMethods.KV_RANGE_STREAM, range, 1, 0);
            case 3 -> {
                String start = random.nextInt(4) == 0 ? "" : " start_revision: " + anyKey();
                yield new Shape(EtcdMethods.WATCH, "create_request { " + key + start + " }", 1, 0);
            }
            case 4 -> new Shape(EtcdMethods.KV_PUT, key + " prev_kv: true", 0, 1);
            case 5 -> new Shape(EtcdMethods.KV_DELETE_RANGE, deletion, 0, 1);
            case 6 -> new Shape(EtcdMethods.KV_DELETE_RANGE, leased(anyKey()), 0, 1);
            case 7 -> new Shape(EtcdMethods.LEASE_REVOKE, "ID: " + anyKey(), 0, 1);
            case 8 -> new Shape(EtcdMethods.LOCK_UNLOCK, key, 0, 1);
            case 9 -> new Shape(EtcdMethods.ELECTION_RESIGN, "leader { name: 'e' rev: 1 " + key + " }", 0, 1);
            case 10 -> {
                String compare = "compare { " + key + " target: VERSION version: " + random.nextInt(2) + " }";
                String failure = random.nextBoolean() ? " failure { request_range { " + key + " } }" : "";
                yield txn(compare + " success { request_delete_range { " + deletion + " } }" + failure, 0, 1);
            }
            case 11 -> txn(repeat(count, "success { request_put { key: 'new/%d' } }"), 0, count);
            case 12 -> {
                String deletions = repeat(count, "success { request_delete_range { key: '/leased/%012x' } }");
                yield txn("success { request_txn { " + deletions + " } }", 0, count);
            }
            case 13 -> {
                String gets = repeat(count, "success { request_range { key: '/plain/%012x' } }");
                yield txn(gets + " success { request_delete_range { " + deletion + " } }", count - 1, 1);
            }
            case 14 -> txn(repeat(count, "compare { key: '/%d' range_end: '0' target: VERSION }"), count, 0);
            case 15 -> txn(nested(1, "success { request_range { " + key + " } }"), 1, 0);
            case 16 -> {
                String get = "success { request_range { " + key + " } }";
                yield txn(nested(0, get + " failure { request_put { key: 'never' } }"), 1, 0);
            }
            case 17 -> txn(nested(0, "compare { " + key + " target: VALUE }"), 1, 0);
            default ->
                switch (random.nextInt(5)) {
                    case 0 -> new Shape(EtcdMethods.LEASE_TIME_TO_LIVE, "ID: 1000 keys: true", 1, 0);
                    case 1 -> new Shape(EtcdMethods.LEASE_GRANT, "TTL: 6000", 0, 1);
                    case 2 -> new Shape(EtcdMethods.KV_COMPACT, "revision: " + anyKey(), 0, 1);
                    case 3 -> new Shape(EtcdMethods.MAINTENANCE_HASH_KV, "", 1, 0);
                    default -> new Shape(EtcdMethods.ELECTION_LEADER, "name: '/leased'", 1, 0);
                };
        };
    }

    /** Wraps a transaction in a random number of others. */
    private String nested(int minDepth, String txn) {
        int depth = random.nextInt(minDepth, 3);
        return "success { request_txn { ".repeat(depth) + txn + " } }".repeat(depth);
    }

    private static Shape txn(String text, int reads, int writes) {
        return new Shape(EtcdMethods.KV_TXN, text, reads, writes);
    }

    private static String repeat(int count, String format) {
        return IntStream.rangeClosed(1, count).mapToObj(format::formatted).collect(Collectors.joining(" "));
    }

    private int anyKey() {
        return random.nextInt(1, KEYS + 1);
    }

    private static String leased(int number) {
        return "key: '/leased/%012x'".formatted(number);
    }

    /** Returns a key whose name ends in the ID of an existing lease, although it has none. */
    private static String plain(int number) {
        return "key: '/plain/%012x'".formatted(number);
    }

    private int served(ToIntFunction<Shape> operations) {
        return sent.stream()
                .mapToInt(request -> request.served() * operations.applyAsInt(request.shape))
                .sum();
    }

    private static int mostIn10Seconds(List<Integer> totals) {
        return IntStream.range(STEPS_IN_10_SECONDS, totals.size())
                .map(step -> totals.get(step) - totals.get(step - STEPS_IN_10_SECONDS))
                .max()
                .orElseThrow();
    }

    private void limit(String limits) {
        operator.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.0.0.7' " + limits + " }");
    }

    private void pass(Duration time) {
        fixture.host.simulation().runFor(time);
    }
}
