package dev.quoin.api.peer;

import java.util.Map;

/**
 * An HTTP response from an etcd member.
 *
 * @param status the HTTP status code
 * @param headers the headers, by lower-case name
 * @param body the body, which must not be modified
 */
public record PeerResponse(int status, Map<String, String> headers, byte[] body) {
    /** Copies the headers. */
    public PeerResponse {
        headers = Map.copyOf(headers);
    }

    /** Returns a header's value, or an empty string if it is absent. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }
}
