package dev.quoin.control.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.control.view.ClusterView;
import dev.quoin.control.view.Views;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the choice of the next leader by a leader with priority 50. */
class SuccessorTest {
    @ParameterizedTest
    @CsvSource({
        "ok, 0, 0, 0, 0",
        "ok ok ok, 2, 2, 2, 2",
        "ok 60 70, 3, 3, 3, 3",
        "ok 10 50, 3, 3, 3, 0",
        "ok full 10, 3, 3, 3, 0",
        "ok stalled 10, 3, 3, 3, 0",
        "ok starting 10, 3, 3, 3, 0",
        "ok busy 10, 3, 3, 3, 0",
        "ok behind 60, 3, 3, 3, 3",
        "ok low ok, 3, 3, 3, 3",
        "ok low 10, 2, 2, 3, 2",
        "ok recent ok, 3, 3, 3, 3",
        "ok full unknown, 3, 3, 0, 0",
        "ok stalled full, 3, 3, 0, 0",
        "ok down learner, 2, 0, 0, 0",
    })
    void choosesByCause(String members, long stall, long shutdown, long fullVolume, long priority) {
        ClusterView view = Views.of(members);

        assertThat(Successor.Cause.values())
                .extracting(cause -> Successor.choose(view, cause, 50, view.voters()))
                .containsExactly(stall, shutdown, fullVolume, priority);
    }
}
