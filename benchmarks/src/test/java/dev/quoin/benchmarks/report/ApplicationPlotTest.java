package dev.quoin.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationPlotTest {
    private final ApplicationPlot plot = new ApplicationPlot();

    private static String report(String... runs) {
        return "{\"runs\": [" + String.join(",", runs) + "]}";
    }

    private static String run(String store, String incident, String... clients) {
        return "{\"store\": \"%s\", \"incident\": \"%s\", \"applications\": [%s]}"
                .formatted(store, incident, String.join(",", clients));
    }

    private static String client(String application, String layout, int millis) {
        return "{\"application\": \"%s\", \"layout\": \"%s\", \"longestPauseMs\": %d}"
                .formatted(application, layout, millis);
    }

    @Test
    void takesWorstRoundAndLayoutExceptSickMember() throws IOException {
        plot.add(report(
                run("quoin", "none", client("cache", "all", 1000), client("cache", "balancer", 3000)),
                run("quoin", "none", client("cache", "all", 2000), client("cache", "sick", 9000)),
                run("quoin", "none", client("writer", "healthy", 9000))));

        assertThat(plot.pauses("none", "quoin")).isEqualTo(Map.of("cache", 3.0));
    }

    @Test
    void laterReportReplacesOnlyItsOwnRuns() throws IOException {
        String slow = client("cache", "all", 5000);
        plot.add(report(run("quoin", "none", slow), run("etcd", "none", slow)));
        plot.add(report(run("quoin", "none", client("cache", "all", 1000))));

        assertThat(plot.pauses("none", "quoin")).isEqualTo(Map.of("cache", 1.0));
        assertThat(plot.pauses("none", "etcd")).isEqualTo(Map.of("cache", 5.0));
    }

    @Test
    void plotsSelectedIncidents() throws IOException {
        String cache = client("cache", "all", 0);
        plot.add(report(run("quoin", "transfer", cache), run("quoin", "leader-killed", cache)));

        assertThat(plot.svg(List.of())).contains(">transfer<", ">leader-killed<", ">cache<", ">quoin<");
        assertThat(plot.svg(List.of("transfer"))).doesNotContain("leader-killed", "Infinity");
        assertThatThrownBy(() -> plot.svg(List.of("typo"))).hasMessageContaining("no result of the incident typo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "[1]", "{\"runs\": [{\"clients\": []}]}"})
    void refusesOtherFiles(String text) {
        assertThatThrownBy(() -> plot.add(text)).hasMessage("not a report of bench applications");
    }

    @Test
    void refusesUnfinishedRun() {
        String run = "{\"store\": \"etcd\", \"incident\": \"none\", \"incomplete\": \"timeout\"}";
        assertThatThrownBy(() -> plot.add(report(run))).hasMessage("the run none of etcd did not finish");
    }
}
