package dev.quoin.tests.compat.differential;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;

/** Generates puts, deletes, ranges and compactions with every option and occasional invalid values. */
final class KvRequests {

    private static final int TOO_LARGE = 1_600_000;

    private final RandomValues dice;

    KvRequests(RandomValues dice) {
        this.dice = dice;
    }

    PutRequest put() {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(dice.key()).setPrevKv(dice.coin());
        if (dice.chance(8)) {
            put.setIgnoreValue(true);
        }
        if (!put.getIgnoreValue() || dice.chance(8)) {
            put.setValue(dice.chance(400) ? ByteString.copyFrom(new byte[TOO_LARGE]) : dice.value());
        }
        if (dice.chance(8)) {
            put.setIgnoreLease(true);
        }
        if (dice.chance(4)) {
            put.setLease(dice.lease());
        }
        return put.build();
    }

    DeleteRangeRequest delete() {
        return DeleteRangeRequest.newBuilder()
                .setKey(dice.key())
                .setRangeEnd(dice.chance(3) ? dice.end() : ByteString.EMPTY)
                .setPrevKv(dice.coin())
                .build();
    }

    RangeRequest range(long head) {
        RangeRequest.Builder range = RangeRequest.newBuilder()
                .setKey(dice.key())
                .setRangeEnd(dice.end())
                .setSerializable(dice.coin())
                .setKeysOnly(dice.chance(5))
                .setCountOnly(dice.chance(8));
        if (dice.chance(3)) {
            range.setLimit(dice.chance(20) ? dice.one(-1L, Long.MIN_VALUE, Long.MAX_VALUE) : dice.below(6));
        }
        if (dice.chance(2)) {
            range.setRevision(dice.revision(head));
        }
        if (dice.chance(3)) {
            range.setSortOrderValue(dice.chance(30) ? 7 : dice.below(3));
            range.setSortTargetValue(dice.chance(30) ? 9 : dice.below(5));
        }
        bounds(range, head);
        return range.build();
    }

    /**
     * Returns a range request that sorts by key, for use in transactions. With other sort targets, etcd returns tied
     * keys in an arbitrary order. That order is hard to normalize inside a transaction's response.
     */
    RangeRequest sortedByKey(long head) {
        return range(head).toBuilder().clearSortTarget().build();
    }

    private void bounds(RangeRequest.Builder range, long head) {
        if (dice.chance(6)) {
            range.setMinModRevision(dice.revision(head));
        }
        if (dice.chance(6)) {
            range.setMaxModRevision(dice.revision(head));
        }
        if (dice.chance(6)) {
            range.setMinCreateRevision(dice.revision(head));
        }
        if (dice.chance(6)) {
            range.setMaxCreateRevision(dice.revision(head));
        }
    }

    CompactionRequest compaction(long head) {
        return CompactionRequest.newBuilder()
                .setRevision(dice.revision(head))
                .setPhysical(dice.coin())
                .build();
    }
}
