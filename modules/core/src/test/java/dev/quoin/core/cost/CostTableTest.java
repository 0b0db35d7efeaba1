package dev.quoin.core.cost;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.CostRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CostTableTest {
    private final CostTable table = new CostTable(true, 10);

    private record Charge(String user, String remoteAddress, String prefix, Measure measure, long amount)
            implements Expense {
        @Override
        public String methodName() {
            return "Put";
        }

        @Override
        public byte[] key() {
            return prefix.getBytes(UTF_8);
        }

        @Override
        public int prefixLength() {
            return key().length;
        }

        @Override
        public void addTo(Tally tally) {
            tally.add(Measure.CALLS, 1);
            tally.add(measure, amount);
        }
    }

    private static String address(int number) {
        return "10.0." + number / 250 + "." + number % 250 + ":40000";
    }

    @Test
    void namesTheHeaviestClientAmongAMillionPrefixesAndTenThousandAddresses() throws InvalidProtocolBufferException {
        int calls = 1_000_000;
        int heavyCalls = 0;
        for (int i = 0; i < calls; i++) {
            table.add(new Charge("light", address(i % 10_000), "/p" + i + "/", Measure.NANOS, 1000));
            // The heavy client starts late, changes its port, and never uses a prefix twice.
            if (i > calls * 3 / 4 && i % 25 == 0) {
                table.add(new Charge("heavy", "192.0.2.1:" + i % 60_000, "/spray/" + i + "/", Measure.NANOS, 1000));
                heavyCalls++;
            }
            if (i % 10_007 == 0) {
                assertThat(table.current().rowCount()).isLessThan(Grouping.values().length * HeavyRows.CAPACITY);
            }
        }
        byte[][] encoded = table.endMinute().encode();

        assertThat(Arrays.stream(encoded).mapToInt(rows -> rows.length).sum())
                .isLessThanOrEqualTo(GroupedCosts.MAX_ENCODED_BYTES);
        CostRow client = heaviest(rows(encoded, Grouping.CLIENT), CostRow::getCalls);
        assertThat(client.getClient()).isEqualTo("192.0.2.1");
        assertThat(client.getCalls()).isBetween(heavyCalls * 99L / 100, (long) heavyCalls);
        assertThat(heaviest(rows(encoded, Grouping.PREFIX), CostRow::getCalls)
                        .getPrefix()
                        .toStringUtf8())
                .isEqualTo("/spray/");
        assertThat(heaviest(rows(encoded, Grouping.ALL), CostRow::getCalls).getUser())
                .isEqualTo("heavy");
        for (Grouping grouping : Grouping.values()) {
            assertThat(rows(encoded, grouping).stream()
                            .mapToLong(CostRow::getCalls)
                            .sum())
                    .as("the total by %s", grouping)
                    .isEqualTo(calls + heavyCalls);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CALLS")
    void keepsAClientThatIsHeavyByOnlyOneMeasure(Measure measure) throws InvalidProtocolBufferException {
        for (int i = 0; i < 20_000; i++) {
            table.add(new Charge("", address(i % 5000), "/light/", measure, 1));
            if (i == 10_000) {
                table.add(new Charge("", "[2001:db8::1]:5", "/heavy/", measure, 500));
            }
        }
        byte[][] encoded = table.endMinute().encode();

        ToLongFunction<CostRow> amount =
                row -> (Long) row.getField(CostRow.getDescriptor().findFieldByNumber(measure.field));
        for (Grouping grouping : List.of(Grouping.ALL, Grouping.CLIENT)) {
            assertThat(heaviest(rows(encoded, grouping), amount).getClient()).isEqualTo("2001:db8::1");
        }
    }

    @Test
    void losesNoCallWhileMinutesEnd() throws Exception {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < CostTable.BUFFERS + 2; i++) {
            threads.add(Thread.ofPlatform().start(() -> {
                for (int call = 0; call < 5000; call++) {
                    table.add(new Charge("", address(call % 300), "/a/", Measure.NANOS, 1));
                }
            }));
        }
        long counted = 0;
        for (Thread thread : threads) {
            thread.join();
            counted += rows(table.endMinute().encode(), Grouping.METHOD).stream()
                    .mapToLong(CostRow::getCalls)
                    .sum();
        }

        assertThat(counted).isEqualTo(5000L * threads.size());
    }

    @Test
    void prefixMetricsShowLargeValuesBesideManySmallRequests() {
        for (int i = 0; i < 6000; i++) {
            table.add(new Charge("", address(1), "/busy/" + i % 10 + "/", Measure.RESPONSE_BYTES, 1 << 20));
        }
        table.endMinute();
        table.endMinute();
        for (int i = 0; i < 600; i++) {
            table.add(new Charge("", address(1), "/busy/" + i % 10 + "/", Measure.RESPONSE_BYTES, 39));
        }
        for (int i = 0; i < 50; i++) {
            table.add(new Charge("", address(2), "/registry/pods/web/", Measure.REQUEST_BYTES, 400_000));
        }

        assertThat(table.busiestPrefixes()).hasSize(10);
        assertThat(table.busiestPrefixes().entrySet().iterator().next())
                .returns("/registry/pods/", entry -> entry.getKey())
                .returns(new CostTable.PrefixTotal(50, 20_000_000), entry -> entry.getValue());
    }

    @Test
    void estimatesLeasesBeyondItsCapacity() throws InvalidProtocolBufferException {
        for (int id = 1; id <= 200_000; id++) {
            table.leaseGranted(id, new Charge(id > 150_000 ? "leaks" : "revokes", address(1), "", Measure.NANOS, 0));
        }
        LeaseOwners.Snapshot granted = table.leases().snapshot();
        assertThat(granted.leases().size()).isLessThanOrEqualTo(LeaseOwners.CAPACITY);

        GroupedCosts counted = new GroupedCosts();
        table.leases().count(granted, id -> id > 150_000, counted);

        assertThat(rows(counted.encode(), Grouping.USER)).singleElement().satisfies(row -> {
            assertThat(row.getUser()).isEqualTo("leaks");
            assertThat(row.getLeases()).isBetween(45_000L, 55_000L);
        });
        assertThat(table.leases().snapshot().leases().keySet()).allMatch(id -> id > 150_000);
    }

    @Test
    void summarizesDelays() {
        DelayWindow window = new DelayWindow();
        for (int millis = 1; millis <= 21; millis++) {
            window.observe(millis / 1e3);
        }

        assertThat(window.read(true)).satisfies(summary -> {
            assertThat(summary.getMedianMicros()).isBetween(10_000L, 12_000L);
            assertThat(summary.getMaxMicros()).isEqualTo(21_000);
            assertThat(summary.getSlowCount()).isEqualTo(2);
            assertThat(summary.getSlowMicros()).isEqualTo(41_000);
        });
        assertThat(window.read(false).getSerializedSize()).isZero();
    }

    private static List<CostRow> rows(byte[][] encoded, Grouping grouping) throws InvalidProtocolBufferException {
        return CostMinute.parseFrom(encoded[grouping.ordinal()]).getRowsList();
    }

    private static CostRow heaviest(List<CostRow> rows, ToLongFunction<CostRow> measure) {
        return rows.stream()
                .filter(row -> !row.getClient().equals(CostKey.OTHERS))
                .filter(row -> !row.getClient().isEmpty()
                        || !row.getPrefix().toStringUtf8().equals(CostKey.OTHERS))
                .max(Comparator.comparingLong(measure))
                .orElseThrow();
    }
}
