package dev.quoin.protocol.method;

/** Specifies which sides of a call send a stream of messages instead of exactly one. */
public enum MethodKind {
    UNARY(false, false),
    SERVER_STREAM(false, true),
    CLIENT_STREAM(true, false),
    BIDIRECTIONAL(true, true);

    private final boolean clientStreams;
    private final boolean serverStreams;

    MethodKind(boolean clientStreams, boolean serverStreams) {
        this.clientStreams = clientStreams;
        this.serverStreams = serverStreams;
    }

    /** Returns true if the client may send any number of requests. */
    public boolean clientStreams() {
        return clientStreams;
    }

    /** Returns true if the server may send any number of responses. */
    public boolean serverStreams() {
        return serverStreams;
    }
}
