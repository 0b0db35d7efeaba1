package dev.quoin.training;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node that is serving clients. The node binds a free client port itself, so training requests cannot reach another
 * program by mistake.
 */
record Member(Child child, int port, @Nullable Tls tls, int tlsPort) {
    static final String HOST = "127.0.0.1";

    /** Waits until a node serves on its cleartext port, and also on its TLS port if {@code tls} is not null. */
    static Member whenServing(Child child, @Nullable Tls tls) throws IOException {
        return new Member(child, port(child, "insecurely"), tls, tls == null ? 0 : port(child, "securely"));
    }

    /** Returns this node for clients that do not use TLS. */
    Member cleartext() {
        return new Member(child, port, null, 0);
    }

    private static int port(Child child, String how) throws IOException {
        Matcher line = Pattern.compile("serving client traffic " + how + ".*\"address\": ?\"[^\"]+:(\\d+)\"")
                .matcher("");
        child.await("serve", () -> line.reset(child.output()).find());
        return Integer.parseInt(line.group(1));
    }

    static String tlsUrl(int port) {
        return "https://" + HOST + ":" + port;
    }

    static String url(int port) {
        return "http://" + HOST + ":" + port;
    }
}
