package dev.quoin.tools.kit;

import com.google.gson.Gson;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** Sets up the users of a kit's member through its JSON API. */
record MemberUsers(HttpClient client, URI member) {
    private static final String ROOT = "root";
    private static final String ROLE = "all-keys";
    private static final int OK = 200;

    /** A zero byte in Base64. As both ends of a range, it selects all keys. */
    private static final String ZERO = "AA==";

    /** Creates users who have no password and may use all keys, and enables authentication. */
    static void create(URI member, Set<String> names) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            MemberUsers users = new MemberUsers(client, member);
            Map<String, String> permission = Map.of("permType", "READWRITE", "key", ZERO, "range_end", ZERO);
            users.post("role/add", Map.of("name", ROOT));
            users.post("role/add", Map.of("name", ROLE));
            users.post("role/grant", Map.of("name", ROLE, "perm", permission));
            users.add(ROOT, ROOT);
            names.stream().filter(name -> !name.equals(ROOT)).forEach(name -> users.add(name, ROLE));
            users.post("enable", Map.of());
        }
    }

    private void add(String user, String role) {
        post("user/add", Map.of("name", user, "options", Map.of("no_password", true)));
        post("user/grant", Map.of("user", user, "role", role));
    }

    private void post(String call, Map<String, Object> body) {
        HttpRequest request = HttpRequest.newBuilder(member.resolve("/v3/auth/" + call))
                .timeout(Duration.ofMinutes(1))
                .POST(HttpRequest.BodyPublishers.ofString(new Gson().toJson(body, Map.class)))
                .build();
        HttpResponse<String> response =
                client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        if (response.statusCode() != OK) {
            throw new IllegalStateException(request.uri() + " failed: " + response.body());
        }
    }
}
