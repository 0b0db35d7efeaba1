package dev.quoin.embedded;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A test client for the JSON API, which needs no client library. */
final class JsonTestClient {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Pattern VALUE = Pattern.compile("\"value\":\\s*\"([^\"]*)\"");

    private final HttpClient client;

    JsonTestClient() {
        this(HttpClient.newHttpClient());
    }

    JsonTestClient(HttpClient client) {
        this.client = client;
    }

    /** Sends a POST request and returns the response. */
    HttpResponse<String> post(URI node, String path, String body, String... headers)
            throws IOException, InterruptedException {
        return client.send(request(node, path, body, headers), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpRequest request(URI node, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(node.resolve(path))
                .timeout(PATIENCE)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        return (headers.length == 0 ? request : request.headers(headers)).build();
    }

    /** Starts an asynchronous read of a key. */
    CompletableFuture<HttpResponse<String>> begin(URI node, String key) {
        return client.sendAsync(
                request(node, "/v3/kv/range", "{\"key\":\"" + base64(key) + "\"}"),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Polls a key until it has the given value. */
    void await(URI node, String key, String value) throws IOException, InterruptedException {
        while (!get(node, key).equals(value)) {
            Thread.onSpinWait();
        }
    }

    int put(URI node, String key, String value) throws IOException, InterruptedException {
        return post(node, "/v3/kv/put", "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64(value) + "\"}")
                .statusCode();
    }

    /** Returns the value of a key, or an empty string if the key does not exist. */
    String get(URI node, String key) throws IOException, InterruptedException {
        String answer =
                post(node, "/v3/kv/range", "{\"key\":\"" + base64(key) + "\"}").body();
        Matcher value = VALUE.matcher(answer);
        return value.find() ? new String(Base64.getDecoder().decode(value.group(1)), StandardCharsets.UTF_8) : "";
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
