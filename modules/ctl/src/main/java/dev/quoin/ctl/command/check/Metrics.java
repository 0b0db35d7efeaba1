package dev.quoin.ctl.command.check;

import dev.quoin.ctl.client.Endpoint;
import dev.quoin.ctl.client.TlsException;
import dev.quoin.ctl.client.WebTls;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Reason;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Reads a member's metrics. */
final class Metrics {
    private Metrics() {}

    /**
     * Returns the value of a metric that has no labels. If the metric cannot be read, prints the reason and returns 0.
     */
    static double value(Run run, String endpoint, String name) {
        boolean secure = Endpoint.of(endpoint).security() == Endpoint.Security.REQUIRED;
        String base = (secure ? "https://" : "http://") + Endpoint.of(endpoint).address();
        Duration timeout = run.flags().duration("command-timeout");
        try (HttpClient client = client(run, secure, timeout)) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(base + "/metrics"))
                    .timeout(timeout)
                    .build();
            String body = client.send(request, BodyHandlers.ofString()).body();
            return body.lines()
                    .filter(line -> line.startsWith(name + " "))
                    .mapToDouble(line ->
                            Double.parseDouble(line.substring(name.length()).strip()))
                    .findFirst()
                    .orElseGet(() -> {
                        run.out().println("could not find: " + name);
                        return 0;
                    });
        } catch (TlsException e) {
            run.out().println("client certificate error: " + e.getMessage());
        } catch (IOException | IllegalArgumentException e) {
            run.out().println("fetch error: " + Reason.of(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    private static HttpClient client(Run run, boolean secure, Duration timeout) throws TlsException {
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout);
        if (secure) {
            builder.sslContext(WebTls.context(run.config().tls()));
        }
        return builder.build();
    }
}
