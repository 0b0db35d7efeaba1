package dev.quoin.benchmarks.http2;

/**
 * The final status of a call.
 *
 * @param code the gRPC status code, 0 for success
 * @param message the server's error message, empty on success
 */
public record GrpcStatus(int code, String message) {
    /** Success. */
    public static final GrpcStatus OK = new GrpcStatus(0, "");

    private static final int UNKNOWN = 2;
    private static final int UNIMPLEMENTED = 12;
    private static final int UNAVAILABLE = 14;

    /** Returns the status for a lost connection or a call that the server did not accept. */
    static GrpcStatus unavailable(String message) {
        return new GrpcStatus(UNAVAILABLE, message);
    }

    /** Returns the status to report when the server ends a call in a way that violates the gRPC protocol. */
    static GrpcStatus unknown(String message) {
        return new GrpcStatus(UNKNOWN, message);
    }

    /** Returns true if the call succeeded. */
    public boolean isOk() {
        return code == 0;
    }

    /** Returns true if the server does not implement the method. */
    public boolean isUnimplemented() {
        return code == UNIMPLEMENTED;
    }
}
