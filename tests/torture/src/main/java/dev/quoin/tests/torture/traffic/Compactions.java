package dev.quoin.tests.torture.traffic;

import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.CompactionResponse;
import dev.quoin.protocol.rpc.DefragmentRequest;
import dev.quoin.protocol.rpc.DefragmentResponse;

/** Compacts the history up to a recent revision, and sometimes defragments a member. */
final class Compactions {
    private static final int MAX_RETAINED_REVISIONS = 500;

    private Compactions() {}

    static void run(Session session) {
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(Math.max(1, session.judge.observed() - session.random.nextInt(MAX_RETAINED_REVISIONS)))
                .setPhysical(session.random.nextBoolean())
                .build();
        session.begin(InternalRaftRequest.newBuilder().setCompaction(request).build());
        session.call(EtcdMethods.KV_COMPACT, request, CompactionResponse.class, EtcdError.COMPACTED.text());
        if (session.random.nextInt(3) == 0) {
            session.call(
                    EtcdMethods.MAINTENANCE_DEFRAGMENT,
                    DefragmentRequest.getDefaultInstance(),
                    DefragmentResponse.class);
        }
    }
}
