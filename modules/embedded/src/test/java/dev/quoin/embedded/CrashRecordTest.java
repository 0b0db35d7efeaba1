package dev.quoin.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how the server records the end of a member. The timeout only guards against hangs. */
@Timeout(300)
class CrashRecordTest {
    private static final Pattern LEVEL = Pattern.compile("quoin_health_check\\{id=\"CRASH\"} (\\d)");

    @Test
    void reportsAKillButNotACleanRestart() throws Exception {
        try (QuoinServer server = QuoinServer.builder().start();
                HttpClient http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            assertThat(awaitLevel(http, server)).isEqualTo("0");

            server.kill();
            server.start();
            assertThat(awaitLevel(http, server)).isEqualTo("1");

            server.restart();
            assertThat(awaitLevel(http, server)).isEqualTo("0");
        }
    }

    /** Waits until the result is no longer unknown. */
    private static String awaitLevel(HttpClient http, QuoinServer server) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(server.clientUrl().resolve("/metrics")).build();
        while (true) {
            Matcher level = LEVEL.matcher(
                    http.send(request, HttpResponse.BodyHandlers.ofString()).body());
            if (level.find()) {
                return level.group(1);
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }
}
