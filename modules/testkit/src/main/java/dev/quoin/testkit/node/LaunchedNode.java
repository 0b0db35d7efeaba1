package dev.quoin.testkit.node;

import java.net.URI;

/** A node that serves clients. */
public interface LaunchedNode extends AutoCloseable {
    /** Returns the URL that serves gRPC and JSON. */
    URI clientUrl();

    /** Shuts the node down gracefully and keeps its data. */
    @Override
    void close();
}
