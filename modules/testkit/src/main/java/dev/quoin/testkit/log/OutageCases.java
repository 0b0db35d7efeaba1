package dev.quoin.testkit.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException.Reason;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the behavior when the service is unreachable or the log is closed. */
interface OutageCases extends LogCases {
    @Test
    default void itHasANameADescriptionAndASpec() {
        assertThat(harness().provider().name()).matches("[a-z0-9-]+");
        assertThat(harness().provider().description()).isNotBlank().doesNotContain("\n");
        assertThat(harness().provider().configSpec().keys())
                .allSatisfy(key -> assertThat(key.description()).isNotBlank());
    }

    @Test
    default void aServiceThatIsNotReachedFailsTheCallsAndNotTheStart() {
        Map<String, String> nobody = harness().unreachable();
        assumeFalse(nobody.isEmpty(), "the log needs no service");
        SharedLog log = harness().open(nobody);
        assertThat(LogHarness.appendFails(log, 0)).isEqualTo(Reason.IO);
        Reply<LogBatch> read = new Reply<>();
        log.read(0, 1000, read);
        assertThat(read.reason()).isEqualTo(Reason.IO);
    }

    @Test
    default void theEndAnswersWhoWaits() {
        SharedLog log = harness().open();
        LogHarness.append(log, "a");
        Reply<LogBatch> waiting = new Reply<>();
        log.read(1, 1000, waiting);
        log.close();
        log.close();
        assertThat(waiting.reason()).isEqualTo(Reason.STOPPED);
        assertThat(LogHarness.appendFails(log, 0)).isEqualTo(Reason.STOPPED);
        Reply<Long> trim = new Reply<>();
        log.trim(1, trim);
        assertThat(trim.reason()).isEqualTo(Reason.STOPPED);
        assertThat(harness().host().running()).isEmpty();
        assertThat(LogHarness.readUpTo(harness().open(), 0, 1)).containsExactly("a");
    }

    /** Closing a client must not leak threads. The test tolerates a few threads that all clients share. */
    @Test
    default void noThreadsAreLeftBehind() {
        int before = Thread.activeCount();
        for (int i = 0; i < 20; i++) {
            SharedLog log = harness().open();
            LogHarness.append(log, "a");
            log.close();
        }
        assertThat(Thread.activeCount()).isLessThan(before + 20);
    }
}
