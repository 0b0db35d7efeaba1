package dev.quoin.ctl.command.cost;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.cost.CostListRequest.Grouping;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.CostRow;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CostRankingTest {
    private final CostRanking ranking = new CostRanking(new CostRanking.Options(Grouping.PREFIX, null, 20, false));

    private static CostRow.Builder row(String prefix, long calls) {
        return CostRow.newBuilder().setPrefix(ByteString.copyFromUtf8(prefix)).setCalls(calls);
    }

    private static CostMinute.Builder minute(int seconds) {
        return CostMinute.newBuilder().setDurationMillis(seconds * 1000L);
    }

    private List<String> table() {
        return ranking.lines().stream()
                .skip(2)
                .map(line -> line.replaceAll(" +", " "))
                .toList();
    }

    @Test
    void ranksFewLargeWritesAboveManySmallCalls() {
        CostMinute.Builder minute = minute(60)
                .addRows(row("/one-lease/", 1).setLeases(1))
                .addRows(row("/blobs/", 50).setRequestBytes(20_000_000));
        for (int i = 0; i < 10; i++) {
            minute.addRows(row("/busy/" + i + "/", 6000).setRequestBytes(100_000));
        }
        ranking.add(List.of(minute.build()), null);

        assertThat(table().getFirst()).startsWith("/blobs/");
        assertThat(table().getLast()).startsWith("/one-lease/");
    }

    @Test
    void addsTheRatesOfMembersButTakesOnlyTheirLastCountOfWatches() {
        CostMinute whole = minute(60).addRows(row("/a/", 600).setWatches(7)).build();
        ranking.add(
                List.of(whole, minute(30).addRows(row("/a/", 300).setWatches(2)).build()), null);
        ranking.add(List.of(whole), null);

        assertThat(table()).containsExactly("/a/ 20 0 0 ms 0 0 B 0 B 0 9 0");
    }

    @Test
    void ranksPrefixesByWrittenBytesAndWrites() {
        CostRanking writes = new CostRanking(new CostRanking.Options(Grouping.PREFIX, null, 20, true));
        writes.add(
                List.of(minute(60)
                        .addRows(row("/read/", 9000).setMethod("Range"))
                        .addRows(row("/large/", 60).setMethod("Put").setRequestBytes(60_000_000))
                        .addRows(row("/often/", 600).setMethod("Txn").setWrittenBytes(1))
                        .addRows(row("/medium/", 6).setMethod("Put").setRequestBytes(50_000_000))
                        .addRows(row("/compared/", 9000).setMethod("Txn"))
                        .build()),
                null);

        assertThat(writes.lines().stream().skip(2).map(line -> line.split(" ")[0]))
                .containsExactly("/large/", "/often/", "/medium/");
    }

    @Test
    void jsonHasTheRealNames() {
        CostRanking all = new CostRanking(new CostRanking.Options(Grouping.ALL, null, 20, false));
        all.add(List.of(minute(60).addRows(row("/\n\u009b/", 1).setUser("a\"b")).build()), null);

        assertThat(Display.json(all.fields()))
                .contains("\"user\":\"a\\\"b\"", "\"prefix\":\"/\\n\\u009b/\"", "\"prefix_base64\":\"LwrCmy8=\"");
    }

    @Test
    void leavesOutWhatTheLastRefreshHasShown() {
        ranking.add(
                List.of(minute(12)
                        .addRows(row("/a/", 1010))
                        .addRows(row("/ended/", 500))
                        .build()),
                minute(10)
                        .addRows(row("/a/", 1000))
                        .addRows(row("/ended/", 500))
                        .build());

        assertThat(table()).singleElement().asString().startsWith("/a/ 5 ");
    }

    @ParameterizedTest
    @CsvSource({
        "40m ago, 2027-01-07T23:50:00Z",
        "00:05, 2027-01-08T00:05:00Z",
        "23:55, 2027-01-07T23:55:00Z",
        "2027-01-08T01:10:00+01:00, 2027-01-08T00:10:00Z"
    })
    void parsesTimes(String text, Instant expected) {
        assertThat(Times.parse(text, Instant.parse("2027-01-08T00:30:00Z"))).isEqualTo(expected);
    }
}
