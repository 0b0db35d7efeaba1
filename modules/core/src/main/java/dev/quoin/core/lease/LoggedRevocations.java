package dev.quoin.core.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.core.etcdformat.LoggedRequests;
import dev.quoin.core.wire.WireException;
import dev.quoin.core.wire.WireReader;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The latest lease revocations in this member's log. A follower can acknowledge a revocation before the leader has
 * applied it. The leader may therefore renew a lease ahead of its apply thread only if its log has no unapplied
 * revocation of that lease. A revocation that is never committed only makes renewals wait. Thread-safe.
 */
public final class LoggedRevocations {
    /** The number of revocations from which applied ones are dropped. */
    private static final int KEPT = 1 << 10;

    /** The number of revocations from which unapplied ones are dropped too. */
    static final int MAX_UNAPPLIED = 1 << 14;

    /** The log index of each lease's last revocation, oldest first. */
    @GuardedBy("this")
    private final SequencedMap<Long, Long> indexes = new LinkedHashMap<>();

    /** The highest index of a dropped revocation. Until it is applied, any lease may be revoked. */
    @GuardedBy("this")
    private long dropped;

    /** False if the engine has never previewed a command, so that nothing is known about the log. */
    private volatile boolean isPreviewed;

    private volatile long applied;

    /** Records a command if it is a revocation. Runs on the engine's thread, and decodes no other request. */
    public void appended(long index, byte[] command) {
        if (!isPreviewed) {
            isPreviewed = true;
        }
        if (command.length == 0 || LoggedRequests.isV2(command)) {
            return;
        }
        try {
            WireReader fields = new WireReader().reset(ByteBuffer.wrap(command));
            while (fields.next()) {
                if (fields.field() == InternalRaftRequest.LEASE_REVOKE_FIELD_NUMBER) {
                    add(LeaseRevokeRequest.parseFrom(fields.bytes()).getID(), index);
                }
            }
        } catch (WireException | InvalidProtocolBufferException e) {
            drop(index);
        }
    }

    private synchronized void add(long lease, long index) {
        indexes.putLast(lease, index);
        while (indexes.size() > (indexes.firstEntry().getValue() <= applied ? KEPT : MAX_UNAPPLIED)) {
            drop(indexes.pollFirstEntry().getValue());
        }
    }

    private synchronized void drop(long index) {
        dropped = Math.max(dropped, index);
    }

    /** Advances the applied index. Must follow {@link Lessor#committed}, which stops timing the revoked leases. */
    public void applied(long index) {
        applied = index;
    }

    /** Returns true if the log may hold an unapplied revocation of the lease. */
    synchronized boolean mayBePending(long lease) {
        return !isPreviewed || Math.max(dropped, indexes.getOrDefault(lease, 0L)) > applied;
    }

    /** Returns true if one of the latest revocations, applied or not, names the lease. */
    synchronized boolean contains(long lease) {
        return indexes.containsKey(lease);
    }
}
