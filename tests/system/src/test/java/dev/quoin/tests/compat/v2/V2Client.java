package dev.quoin.tests.compat.v2;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.quoin.tests.harness.Node;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/** A minimal HTTP client for the v2 API. */
final class V2Client {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** The fields that differ between servers with different histories. */
    private static final List<String> OWN = List.of("modifiedIndex", "createdIndex", "index", "expiration", "ttl");

    private V2Client() {}

    /** Sends a request with a URL-encoded form body, or no body if {@code form} is empty. */
    static HttpResponse<String> ask(Node node, String method, String path, String form) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(node.ports().clientUrl() + path))
                .method(method, HttpRequest.BodyPublishers.ofString(form))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .timeout(Duration.ofMinutes(1))
                .build();
        try {
            return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError(request + " on " + node.spec().program(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    static JsonObject json(HttpResponse<String> answer) {
        return JsonParser.parseString(answer.body()).getAsJsonObject();
    }

    /** Returns the status and body of a response, with indexes and times removed. */
    static String comparable(HttpResponse<String> answer) {
        String body = answer.body().startsWith("{") ? strip(json(answer)).toString() : answer.body();
        return answer.statusCode() + " "
                + body.replaceAll("/\\d{20}\"", "(in order)\"").replaceAll("!= \\d+]", "!= index]");
    }

    private static JsonElement strip(JsonElement element) {
        if (element.isJsonArray()) {
            element.getAsJsonArray().forEach(V2Client::strip);
        } else if (element.isJsonObject()) {
            JsonObject object = element.getAsJsonObject();
            OWN.forEach(object::remove);
            object.asMap().values().forEach(V2Client::strip);
        }
        return element;
    }
}
