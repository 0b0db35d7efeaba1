package dev.quoin.benchmarks.compare;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Enables authentication on a server through the JSON gateway, which all compared servers have. */
final class AuthSetup {
    private static final String ROOT = "{\"name\":\"root\",\"password\":\"root\"}";
    private static final String USER = "{\"name\":\"bench\",\"password\":\"bench\"}";
    /** Grants read and write access to the entire key space. */
    private static final String EVERYTHING =
            "{\"name\":\"bench\",\"perm\":{\"permType\":\"READWRITE\",\"key\":\"AA==\",\"range_end\":\"AA==\"}}";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final InetSocketAddress server;

    AuthSetup(InetSocketAddress server) {
        this.server = server;
    }

    /**
     * Creates a non-root user with read and write access to all keys, and enables authentication.
     *
     * @return the user's token
     */
    String enable() throws IOException {
        post("user/add", ROOT);
        post("user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        post("role/add", "{\"name\":\"bench\"}");
        post("role/grant", EVERYTHING);
        post("user/add", USER);
        post("user/grant", "{\"user\":\"bench\",\"role\":\"bench\"}");
        post("enable", "{}");
        return JsonParser.parseString(post("authenticate", USER))
                .getAsJsonObject()
                .get("token")
                .getAsString();
    }

    private String post(String method, String body) throws IOException {
        URI uri = URI.create("http://" + server.getHostString() + ":" + server.getPort() + "/v3/auth/" + method);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException(uri + " answered " + response.statusCode() + ": " + response.body());
            }
            return response.body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
