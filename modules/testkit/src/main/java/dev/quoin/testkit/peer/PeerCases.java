package dev.quoin.testkit.peer;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** Base interface of the peer transport test groups. */
public interface PeerCases {
    /** The members' cluster ID. */
    long CLUSTER = PeerHarness.CLUSTER;

    /** Returns the harness of the current test. */
    PeerHarness harness();

    /** Encodes a string in UTF-8. */
    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a completion that completes the future. */
    static <T> Completion<T> completing(CompletableFuture<T> future) {
        return new Completion<>() {
            @Override
            public void done(T result) {
                future.complete(result);
            }

            @Override
            public void failed(ClusterException cause) {
                future.completeExceptionally(cause);
            }
        };
    }
}
