package dev.quoin.core.limit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.api.storage.StorageException;
import dev.quoin.core.lease.LeaseTable;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.election.ResignRequest;
import dev.quoin.protocol.lock.UnlockRequest;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.TxnRequest;
import java.nio.ByteBuffer;
import java.util.function.Predicate;

/**
 * Defines a release: a request that only does what a stored lease would do at its expiry, and returns no data. It
 * revokes that lease, or deletes one of its keys. Every library frees its locks and leaderships in that way. A client
 * renews its lease again after a block, so a key that it could not release would stop other clients indefinitely.
 */
record Releases(Store store) {
    boolean includes(Message request) {
        return switch (request) {
            case LeaseRevokeRequest revocation -> read(view -> LeaseTable.exists(view, revocation.getID()));
            case UnlockRequest unlock -> hasLease(unlock.getKey(), 0);
            case ResignRequest resignation -> hasLease(resignation.getLeader().getKey(), 0);
            case DeleteRangeRequest deletion ->
                deletion.getRangeEnd().isEmpty() && !deletion.getPrevKv() && hasLease(deletion.getKey(), 0);
            case TxnRequest txn
            when txn.getSuccessCount() == 1 && txn.getFailureCount() == 0 -> {
                DeleteRangeRequest deletion = txn.getSuccess(0).getRequestDeleteRange();
                yield txn.getCompareList().stream().allMatch(compare -> checksOwner(compare, deletion.getKey()))
                        && includes(deletion);
            }
            default -> false;
        };
    }

    /** Other comparisons would let a blocked client read data from the transaction's outcome. */
    private static boolean checksOwner(Compare compare, ByteString key) {
        return compare.getResult() == Compare.CompareResult.EQUAL
                && compare.getKey().equals(key)
                && compare.getRangeEnd().isEmpty();
    }

    /** Returns true if a key has a lease at a revision, or now if that revision is 0 or compacted. */
    boolean hasLease(ByteString key, long revision) {
        return !key.isEmpty()
                && read(view -> {
                    boolean isPast = revision > 0 && revision >= view.compacted();
                    ByteBuffer record = isPast ? view.at(key.toByteArray(), revision) : view.head(key.toByteArray());
                    return record != null && new KvRecord().read(record).lease() != 0;
                });
    }

    private boolean read(Predicate<StoreView> lookup) {
        try (StoreView view = store.openView()) {
            return lookup.test(view);
        } catch (StorageException e) {
            // On an agent, an exception would make the member exit.
            return false;
        }
    }
}
