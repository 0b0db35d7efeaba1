package dev.quoin.training;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node that is serving clients. The node binds a free client port itself, so training requests cannot reach another
 * program by mistake.
 */
record Member(Child child, int port) {
    static final String HOST = "127.0.0.1";

    private static final Pattern SERVING = Pattern.compile("serving client traffic.*\"address\": ?\"[^\"]+:(\\d+)\"");

    static Member whenServing(Child child) throws IOException {
        Matcher line = SERVING.matcher("");
        child.await("serve", () -> line.reset(child.output()).find());
        return new Member(child, Integer.parseInt(line.group(1)));
    }

    static String url(int port) {
        return "http://" + HOST + ":" + port;
    }
}
