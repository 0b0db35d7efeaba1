package dev.quoin.api.transport;

/**
 * An RPC method that the core serves. Its requests and responses are encoded messages of the etcd v3 protocol. A
 * transport never parses them.
 */
public sealed interface ApiMethod {
    /** Returns the full name as gRPC sends it, such as {@code /etcdserverpb.KV/Range}. */
    String path();

    /** Returns the kind of the method. */
    MethodKind kind();

    /**
     * A method with one request and one response. It costs less than the other kinds, because no object tracks the
     * call's state.
     */
    record Unary(String path, UnaryHandler handler) implements ApiMethod {
        @Override
        public MethodKind kind() {
            return MethodKind.UNARY;
        }
    }

    /** A method that streams its requests, its responses or both. */
    record Streaming(String path, MethodKind kind, StreamHandler handler) implements ApiMethod {}
}
