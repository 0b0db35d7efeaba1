package dev.quoin.tests.harness.kubernetes;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A thread-safe client of the Kubernetes REST API that does not retry. A path starts with {@code /api} or
 * {@code /apis}, and may include a query. Objects to create or replace can be given in JSON or YAML.
 */
public final class KubernetesClient {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String JSON = "application/json";
    private static final String YAML = "application/yaml";

    private final HttpClient http;
    private final String url;
    private final String token;

    /** A response with an HTTP status of 300 or higher. */
    public static final class StatusException extends IOException {
        private final int status;

        private StatusException(HttpResponse<?> response, String body) {
            super(response + ": " + body);
            status = response.statusCode();
        }

        public int status() {
            return status;
        }
    }

    KubernetesClient(HttpClient http, String url, String token) {
        this.http = http;
        this.url = url;
        this.token = token;
    }

    /** Creates a separate connection with the same credentials, which the caller must close. */
    public KubernetesConnection connection() {
        return new KubernetesConnection(http.sslContext(), URI.create(url), token);
    }

    public JsonObject get(String path) throws IOException {
        return parse(send("GET", path, JSON, JSON, ""));
    }

    /** Returns the items of a collection. */
    public List<JsonObject> list(String collection) throws IOException {
        return get(collection).getAsJsonArray("items").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    public JsonObject create(String collection, String object) throws IOException {
        return parse(send("POST", collection, YAML, JSON, object));
    }

    public JsonObject replace(String path, String object) throws IOException {
        return parse(send("PUT", path, YAML, JSON, object));
    }

    /** Applies a JSON merge patch. */
    public JsonObject patch(String path, String patch) throws IOException {
        return parse(send("PATCH", path, "application/merge-patch+json", JSON, patch));
    }

    public JsonObject delete(String path) throws IOException {
        return parse(send("DELETE", path, JSON, JSON, ""));
    }

    /**
     * Watches a collection for changes after a resource version. The stream blocks until the next event arrives, and
     * throws {@link UncheckedIOException} if the connection fails. The caller must close it.
     *
     * @param collection a path without a query
     */
    public Stream<JsonObject> watch(String collection, String resourceVersion) throws IOException {
        HttpRequest.Builder request = request(collection + "?watch=true&resourceVersion=" + resourceVersion, JSON);
        return exchange(request).map(KubernetesClient::parse);
    }

    /** Sends any request, and returns the lines of the response body, each with a line feed. */
    public String send(String method, String path, String contentType, String accept, String body) throws IOException {
        HttpRequest.Builder request = request(path, accept)
                .header("Content-Type", contentType)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return text(exchange(request));
    }

    /** Returns the text of a nested field such as {@code metadata.name}, or an empty string if it is absent. */
    public static String field(JsonObject object, String path) {
        JsonElement element = object;
        for (String name : path.split("\\.")) {
            element = element.getAsJsonObject().get(name);
            if (element == null || element.isJsonNull()) {
                return "";
            }
        }
        return element.getAsString();
    }

    private HttpRequest.Builder request(String path, String accept) {
        return HttpRequest.newBuilder(URI.create(url + path))
                .timeout(TIMEOUT)
                .headers("Authorization", "Bearer " + token, "Accept", accept);
    }

    private Stream<String> exchange(HttpRequest.Builder request) throws IOException {
        try {
            HttpResponse<Stream<String>> response = http.send(request.build(), HttpResponse.BodyHandlers.ofLines());
            if (response.statusCode() >= 300) {
                throw new StatusException(response, text(response.body()));
            }
            return response.body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted during " + request.build());
        }
    }

    private static String text(Stream<String> lines) throws IOException {
        try (lines) {
            return lines.collect(Collectors.joining("\n", "", "\n"));
        } catch (UncheckedIOException e) {
            throw new IOException("incomplete response", e);
        }
    }

    private static JsonObject parse(String json) {
        return JsonParser.parseString(json).getAsJsonObject();
    }
}
