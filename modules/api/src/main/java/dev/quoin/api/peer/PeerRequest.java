package dev.quoin.api.peer;

/**
 * An HTTP request to an etcd member.
 *
 * @param method the HTTP method
 * @param path the path, with a leading slash
 * @param contentType the content type; empty if there is no body
 * @param body the body, which must not be modified
 * @param authorization the client token to forward; empty if there is none
 */
public record PeerRequest(String method, String path, String contentType, byte[] body, String authorization) {
    private static final byte[] NO_BODY = {};

    /** Creates a GET request. */
    public static PeerRequest get(String path) {
        return new PeerRequest("GET", path, "", NO_BODY, "");
    }

    /** Creates a POST request. */
    public static PeerRequest post(String path, String contentType, byte[] body) {
        return new PeerRequest("POST", path, contentType, body, "");
    }
}
