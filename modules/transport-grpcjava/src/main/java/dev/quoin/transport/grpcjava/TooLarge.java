package dev.quoin.transport.grpcjava;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the error for an oversized message into grpc-go's wording, which etcd's clients know. */
final class TooLarge {
    private static final Pattern TEXT = Pattern.compile("gRPC message exceeds maximum size (\\d+): (\\d+)");

    private TooLarge() {}

    static String inWords(String description) {
        Matcher sizes = TEXT.matcher(description);
        return sizes.matches()
                ? "grpc: received message larger than max (" + sizes.group(2) + " vs. " + sizes.group(1) + ")"
                : description;
    }
}
