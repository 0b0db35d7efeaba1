package dev.quoin.ctl.command.check;

import dev.quoin.ctl.client.Endpoint;
import dev.quoin.ctl.client.TlsException;
import dev.quoin.ctl.client.WebTls;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Reason;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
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
        try (InputStream page = WebTls.open(
                        URI.create(base + "/metrics"), run.config().tls(), timeout)
                .getInputStream()) {
            String body = new String(page.readAllBytes(), StandardCharsets.UTF_8);
            return body.lines()
                    .filter(line -> line.startsWith(name + " "))
                    .mapToDouble(line ->
                            Double.parseDouble(line.substring(name.length()).strip()))
                    .findFirst()
                    .orElseGet(() -> {
                        run.out().println("could not find: " + name);
                        return 0;
                    });
        } catch (FileNotFoundException e) {
            run.out().println("could not find: " + name);
        } catch (TlsException e) {
            run.out().println("client certificate error: " + e.getMessage());
        } catch (IOException | IllegalArgumentException e) {
            run.out().println("fetch error: " + Reason.of(e));
        }
        return 0;
    }
}
