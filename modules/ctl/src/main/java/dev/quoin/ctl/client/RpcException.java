package dev.quoin.ctl.client;

import dev.quoin.cli.text.Raw;
import dev.quoin.protocol.error.EtcdError;
import io.grpc.Status;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Thrown if a call fails. The message is a byte string that matches the error text of etcd's client. */
public final class RpcException extends Exception {
    private static final long serialVersionUID = 1;
    private static final Set<String> TEXTS =
            Arrays.stream(EtcdError.values()).map(EtcdError::text).collect(Collectors.toUnmodifiableSet());
    private static final Pattern TOO_LARGE = Pattern.compile("gRPC message exceeds maximum size (\\d+): (\\d+)");
    private static final Map<Status.Code, String> NAMES = Map.ofEntries(
            Map.entry(Status.Code.CANCELLED, "Canceled"),
            Map.entry(Status.Code.UNKNOWN, "Unknown"),
            Map.entry(Status.Code.INVALID_ARGUMENT, "InvalidArgument"),
            Map.entry(Status.Code.DEADLINE_EXCEEDED, "DeadlineExceeded"),
            Map.entry(Status.Code.NOT_FOUND, "NotFound"),
            Map.entry(Status.Code.ALREADY_EXISTS, "AlreadyExists"),
            Map.entry(Status.Code.PERMISSION_DENIED, "PermissionDenied"),
            Map.entry(Status.Code.RESOURCE_EXHAUSTED, "ResourceExhausted"),
            Map.entry(Status.Code.FAILED_PRECONDITION, "FailedPrecondition"),
            Map.entry(Status.Code.ABORTED, "Aborted"),
            Map.entry(Status.Code.OUT_OF_RANGE, "OutOfRange"),
            Map.entry(Status.Code.UNIMPLEMENTED, "Unimplemented"),
            Map.entry(Status.Code.INTERNAL, "Internal"),
            Map.entry(Status.Code.UNAVAILABLE, "Unavailable"),
            Map.entry(Status.Code.DATA_LOSS, "DataLoss"),
            Map.entry(Status.Code.UNAUTHENTICATED, "Unauthenticated"));

    private final Status.Code code;
    private final String description;

    private RpcException(String message, Status.Code code, String description) {
        super(message, null, false, false);
        this.code = code;
        this.description = description;
    }

    static RpcException of(Status status) {
        String message = status.getDescription();
        String description = message == null ? "" : goText(message);
        if (TEXTS.contains(description)) {
            return new RpcException(description, status.getCode(), description);
        }
        String text = switch (status.getCode()) {
            case DEADLINE_EXCEEDED -> "context deadline exceeded";
            case CANCELLED -> "context canceled";
            default ->
                "rpc error: code = " + NAMES.getOrDefault(status.getCode(), "OK") + " desc = "
                        + Raw.ofText(description);
        };
        return new RpcException(text, status.getCode(), description);
    }

    private static String goText(String description) {
        Matcher tooLarge = TOO_LARGE.matcher(description);
        return tooLarge.matches()
                ? "grpc: received message larger than max (" + tooLarge.group(2) + " vs. " + tooLarge.group(1) + ")"
                : description;
    }

    /** Returns the message as a byte string, never null. */
    public String text() {
        String message = getMessage();
        return message == null ? "" : message;
    }

    /** Returns a copy of this exception with a prefix added to the message. */
    public RpcException prefixed(String before) {
        return new RpcException(before + text(), code, description);
    }

    /** Returns true if the server responded with the given error. */
    public boolean is(EtcdError error) {
        return description.equals(error.text());
    }

    /** Returns true if the server definitely rejected the request, so that it cannot take effect later. */
    public boolean isRefusal() {
        return TEXTS.contains(description) && !isUnavailable() && !isTimeout();
    }

    /** Returns true if the deadline was exceeded. */
    public boolean isTimeout() {
        return code == Status.Code.DEADLINE_EXCEEDED;
    }

    /** Returns true if the call timed out after a failed TLS handshake, which grpc-java quotes in the description. */
    public boolean isAfterTlsFailure() {
        return isTimeout()
                && (description.contains("javax.net.ssl.SSL") || description.contains("NotSslRecordException"));
    }

    /** Returns true if a retry, possibly on another member, may succeed. */
    boolean isUnavailable() {
        return code == Status.Code.UNAVAILABLE;
    }

    /** Returns true if the cause can pass by itself, as an election, a restart or an overload does. */
    public boolean isTemporary() {
        return isUnavailable() || isTimeout() && !isAfterTlsFailure() || is(EtcdError.REQUEST_TOO_MANY_REQUESTS);
    }

    /** Returns true if the status code is {@code NOT_FOUND}. */
    public boolean isNotFound() {
        return code == Status.Code.NOT_FOUND;
    }

    /** Returns true if the server does not implement the method. */
    public boolean isUnimplemented() {
        return code == Status.Code.UNIMPLEMENTED;
    }
}
