package dev.quoin.testkit.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that reads return the available records and wait for new ones. */
interface ReadCases extends LogCases {
    @Test
    default void aReadWaitsForTheNextRecord() {
        SharedLog reader = harness().open();
        SharedLog writer = harness().open();
        for (int i = 0; i < 20; i++) {
            Reply<LogBatch> reply = new Reply<>();
            reader.read(i, 1000, reply);
            assertThat(reply.isAnswered())
                    .as("the read completed while the log was empty")
                    .isFalse();
            LogHarness.append(writer, "r" + i);
            assertThat(reply.result().first()).isEqualTo(i + 1);
        }
    }

    @Test
    default void aReadBeginsAtAnyPosition() {
        SharedLog log = harness().open();
        LogHarness.append(log, "a", "b", "c", "d", "e");
        assertThat(LogHarness.readUpTo(log, 3, 5)).containsExactly("d", "e");
        assertThat(LogHarness.readUpTo(log, 1, 5)).containsExactly("b", "c", "d", "e");
    }

    @Test
    default void aReadKeepsToItsLimitButGivesOneRecordAlways() {
        SharedLog log = harness().open();
        Reply<Long> reply = new Reply<>();
        log.append(0, List.of(new byte[400], new byte[400], new byte[400], new byte[5000], new byte[400]), reply);
        reply.result();
        int[] sizes = {2, 1, 1, 1};
        long at = 0;
        for (int most : sizes) {
            Reply<LogBatch> batch = new Reply<>();
            log.read(at, 1000, batch);
            assertThat(batch.result().first()).isEqualTo(at + 1);
            assertThat(batch.result().records()).hasSizeBetween(1, most);
            at += batch.result().records().size();
        }
    }

    @Test
    default void aReadBehindTheEndSaysThatRecordsAreLost() {
        SharedLog log = harness().open();
        LogHarness.append(log, "a", "b");
        Reply<LogBatch> reply = new Reply<>();
        log.read(7, 1000, reply);
        assertThat(reply.reason()).isEqualTo(Reason.CORRUPT);
        assertThat(LogHarness.readUpTo(log, 0, 2)).containsExactly("a", "b");
    }
}
