package dev.quoin.training;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Sends the most common JSON API requests. */
final class JsonRequests {
    private JsonRequests() {}

    static void ask(Member member, int rounds) throws IOException {
        for (int round = 0; round < rounds; round++) {
            call(member, "/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"MQ==\",\"prev_kv\":true}");
            call(member, "/v3/kv/range", "{\"key\":\"YQ==\",\"range_end\":\"eg==\",\"limit\":10}");
            call(member, "/v3/maintenance/status", "{}");
        }
    }

    /** Retries a request after a server error, because a busy machine causes elections and timeouts. */
    private static void call(Member member, String path, String body) throws IOException {
        URI uri = URI.create(Member.url(member.port()) + path);
        member.child().await("answer " + path, () -> post(uri, body) < HttpURLConnection.HTTP_INTERNAL_ERROR);
    }

    private static int post(URI uri, String body) throws IOException {
        HttpURLConnection call = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        call.setReadTimeout((int) PollingWait.LIMIT.toMillis());
        call.setDoOutput(true);
        call.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        int status = call.getResponseCode();
        if (status != HttpURLConnection.HTTP_OK) {
            call.disconnect();
            return status;
        }
        try (InputStream response = call.getInputStream()) {
            response.readAllBytes();
        }
        return status;
    }
}
