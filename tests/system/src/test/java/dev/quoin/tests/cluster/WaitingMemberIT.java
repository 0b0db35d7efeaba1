package dev.quoin.tests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a member reports while it waits for its peers. */
class WaitingMemberIT {
    @TempDir
    Path directory;

    @Test
    void servesProbesAndMetricsWithoutQuorum() {
        String url = Ports.free().clientUrl();
        try (Members members = Members.initialMembers(directory, 3)) {
            members.get(0).spec().flag("--listen-metrics-urls", url);
            members.get(0).launch();
            Eventually.until("the member is live", () -> get(url + "/livez").startsWith("200"));
            assertThat(get(url + "/metrics")).contains("etcd_server_has_leader 0");
            assertThat(get(url + "/health?serializable=true")).startsWith("200");
            assertThat(get(url + "/health")).startsWith("503");
            assertThat(get(url + "/readyz?exclude=linearizable_read&exclude=non_learner"))
                    .startsWith("503");

            members.get(1).start();
            Eventually.until("the member is ready", () -> get(url + "/readyz").startsWith("200"));
        }
    }

    @Test
    void waitingFounderIsNotTakenForAnotherCluster() {
        try (Members members = Members.initialMembers(directory, 3)) {
            Member waiting = members.get(0);
            Member running = members.get(1);
            waiting.spec().flag("--auto-repair", "true");
            waiting.launch();
            running.launch();
            Eventually.until(
                    "a refusal",
                    () -> running.timesLogged("the member is starting") + running.timesLogged("mismatch") > 0);
            assertThat(running.timesLogged("mismatch") + waiting.timesLogged("refused a peer"))
                    .isZero();
        }
    }

    /** Returns the status and the body, or the error. */
    private static String get(String url) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection();
            connection.setReadTimeout((int) Eventually.TIMEOUT.toMillis());
            int status = connection.getResponseCode();
            try (InputStream body = status == 200 ? connection.getInputStream() : connection.getErrorStream()) {
                return status + " " + new String(body.readAllBytes(), UTF_8);
            }
        } catch (IOException e) {
            return e.toString();
        }
    }
}
