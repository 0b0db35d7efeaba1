package dev.quoin.tests.compat.v2;

import dev.quoin.tests.harness.Node;
import java.net.http.HttpResponse;

/**
 * A request to {@code /v2/keys}.
 *
 * @param prevIndex the required modification index, or 0 for any
 */
record V2Request(String method, String path, String query, long prevIndex) {
    V2Request(String method, String path, String query) {
        this(method, path, query, 0);
    }

    static V2Request list(String path) {
        return new V2Request("GET", path, "quorum=true&sorted=true&recursive=true");
    }

    static V2Request watch(String path, long index) {
        return new V2Request("GET", path, "wait=true&recursive=true&waitIndex=" + index);
    }

    V2Call send(Node node) {
        String target = "/v2/keys" + path + "?" + query + (prevIndex == 0 ? "" : "&prevIndex=" + prevIndex);
        HttpResponse<String> response = V2Client.ask(node, method, target, "");
        long index = response.headers()
                .firstValueAsLong("X-Etcd-Index")
                .orElseThrow(() -> new AssertionError(this + " returned " + response.body()));
        return new V2Call(this, response.statusCode(), index, V2Client.json(response));
    }
}
