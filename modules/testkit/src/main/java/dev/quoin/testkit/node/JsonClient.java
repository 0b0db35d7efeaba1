package dev.quoin.testkit.node;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A client of a node's JSON API. It needs no etcd client library. */
public final class JsonClient implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Pattern VALUE = Pattern.compile("\"value\":\\s*\"([^\"]*)\"");
    private static final int OK = 200;

    private final HttpClient client = HttpClient.newHttpClient();
    private final URI node;

    /** Creates a client of one node. */
    public JsonClient(URI node) {
        this.node = node;
    }

    /**
     * Puts a key.
     *
     * @param headers alternating names and values
     * @return the HTTP status code, 200 on success
     */
    public int put(String key, String value, String... headers) {
        String body = "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64(value) + "\"}";
        return post("/v3/kv/put", body, headers).statusCode();
    }

    /** Returns the value of a key, or an empty string if it does not exist. */
    public String get(String key) {
        HttpResponse<String> answer = post("/v3/kv/range", "{\"key\":\"" + base64(key) + "\"}");
        if (answer.statusCode() != OK) {
            throw new AssertionError("the node responded with " + answer.statusCode() + ": " + answer.body());
        }
        Matcher value = VALUE.matcher(answer.body());
        return value.find() ? new String(Base64.getDecoder().decode(value.group(1)), StandardCharsets.UTF_8) : "";
    }

    private HttpResponse<String> post(String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(node.resolve(path))
                .timeout(PATIENCE)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        try {
            return client.send(
                    (headers.length == 0 ? request : request.headers(headers)).build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError("the node does not respond", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        client.close();
    }
}
