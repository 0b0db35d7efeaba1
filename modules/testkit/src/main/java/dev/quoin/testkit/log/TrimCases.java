package dev.quoin.testkit.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import org.junit.jupiter.api.Test;

/** Tests that trimmed records are gone and the rest keep their positions. */
interface TrimCases extends LogCases {
    @Test
    default void aReaderLearnsWhereATrimmedLogBegins() {
        SharedLog log = harness().open();
        LogHarness.append(log, "a", "b", "c", "d", "e");
        trim(log, 3);
        assertThat(LogHarness.read(log, 0).first()).isEqualTo(4);
        assertThat(LogHarness.read(harness().open(), 1).first()).isEqualTo(4);
        assertThat(LogHarness.readUpTo(log, 3, 5)).containsExactly("d", "e");
        trim(log, 2);
        assertThat(LogHarness.readUpTo(log, 3, 5)).containsExactly("d", "e");
    }

    @Test
    default void positionsGoOnWhenAllIsTrimmed() {
        SharedLog log = harness().open();
        LogHarness.append(log, "a", "b", "c");
        trim(log, 3);
        LogBatch nothing = LogHarness.read(log, 1);
        assertThat(nothing.first()).isEqualTo(4);
        assertThat(nothing.records()).isEmpty();
        log.close();
        SharedLog again = harness().open();
        Reply<LogBatch> waiting = new Reply<>();
        again.read(3, 1000, waiting);
        assertThat(LogHarness.append(again, "d")).isEqualTo(4);
        assertThat(waiting.result().first()).isEqualTo(4);
        assertThat(waiting.result().records()).hasSize(1);
    }

    private static void trim(SharedLog log, long upTo) {
        Reply<Long> reply = new Reply<>();
        log.trim(upTo, reply);
        assertThat(reply.result()).isEqualTo(upTo);
    }
}
