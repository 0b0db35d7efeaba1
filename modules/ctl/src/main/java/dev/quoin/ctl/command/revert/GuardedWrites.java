package dev.quoin.ctl.command.revert;

import dev.quoin.cli.print.Progress;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Applies a plan in transactions that compare each key's modification revision. If the server refuses a transaction, it
 * is split in half. That finds the keys that changed, and adapts to the server's limits.
 */
final class GuardedWrites {
    /** The default of the server's {@code --max-txn-ops}. */
    private static final int MAX_OPERATIONS = 128;

    private static final int MAX_BYTES = 512 << 10;

    /** At the lowest quota, 1 put per second, the next transaction is accepted 128 s after a full one. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(5);

    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    private final Run run;
    private final Client client;
    private final RevertOutput output;
    private final Progress progress;
    private long total;
    private long written;
    private long deleted;
    private long skipped;
    private boolean throttled;

    GuardedWrites(Run run, Client client, RevertOutput output) {
        this.output = output;
        this.run = run;
        this.client = client;
        this.progress = Progress.countAtTerminal(run.err(), "reverting keys");
    }

    /** Applies the plan, and returns the number of keys that were skipped. */
    long apply(RevertPlan plan) throws RpcException, IOException {
        total = plan.size();
        try (progress) {
            if (fitsOneTransaction(plan)) {
                // If the server has no space for the puts, the deletions must not happen either.
                sendAll(plan.read(), write -> true);
            } else {
                // Deletions go first, because they free the quota that the puts may need.
                sendAll(plan.read(), write -> write.getVersion() == 0);
                sendAll(plan.read(), write -> write.getVersion() != 0);
            }
        } catch (RpcException e) {
            String kept = deleted == 0 ? "" : deleted + " key(s) stay deleted; ";
            throw e.prefixed("stopped after " + written + " of " + plan.size() + " keys; " + kept
                    + "it is safe to run the command again: ");
        }
        output.messages().println("reverted " + written + " key(s)");
        return skipped;
    }

    private static boolean fitsOneTransaction(RevertPlan plan) throws RpcException, IOException {
        if (plan.size() > MAX_OPERATIONS) {
            return false;
        }
        long bytes = 0;
        RevertPlan.Keys writes = plan.read();
        for (KeyValue write = writes.next(); write != null; write = writes.next()) {
            bytes += size(write);
        }
        return bytes <= MAX_BYTES;
    }

    private static int size(KeyValue write) {
        return write.getSerializedSize() + write.getKey().size();
    }

    private void sendAll(RevertPlan.Keys writes, Predicate<KeyValue> selected) throws RpcException, IOException {
        List<KeyValue> batch = new ArrayList<>();
        long bytes = 0;
        for (KeyValue write = writes.next(); write != null; write = writes.next()) {
            if (!selected.test(write)) {
                continue;
            }
            int size = size(write);
            if (batch.size() == MAX_OPERATIONS || !batch.isEmpty() && bytes + size > MAX_BYTES) {
                send(batch);
                batch.clear();
                bytes = 0;
            }
            batch.add(write);
            bytes += size;
        }
        if (!batch.isEmpty()) {
            send(batch);
        }
    }

    private void send(List<KeyValue> batch) throws RpcException {
        String refusal = attempt(batch);
        if (refusal == null) {
            written += batch.size();
            progress.show(written + skipped, total);
            deleted += batch.stream().filter(write -> write.getVersion() == 0).count();
        } else if (batch.size() == 1) {
            skipped++;
            progress.erase();
            output.skipped(batch.getFirst().getKey(), refusal);
        } else {
            // The puts may need the quota that the deletions free.
            List<KeyValue> ordered = batch.stream()
                    .sorted(Comparator.comparing(write -> write.getVersion() != 0))
                    .toList();
            send(ordered.subList(0, batch.size() / 2));
            send(ordered.subList(batch.size() / 2, batch.size()));
        }
    }

    /** Sends one transaction. Returns null if it was applied, or else the reason why it had no effect. */
    private @Nullable String attempt(List<KeyValue> batch) throws RpcException {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (KeyValue write : batch) {
            txn.addCompareBuilder()
                    .setKey(write.getKey())
                    .setTarget(Compare.CompareTarget.MOD)
                    .setModRevision(write.getModRevision());
            if (write.getVersion() == 0) {
                txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(write.getKey());
            } else {
                txn.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(write.getKey())
                        .setValue(write.getValue())
                        .setLease(write.getLease());
            }
        }
        try {
            return call(txn.build()).getSucceeded() ? null : "it changed meanwhile";
        } catch (RpcException e) {
            if (e.is(EtcdError.LEASE_NOT_FOUND)) {
                return "its lease is gone";
            }
            if (e.is(EtcdError.TOO_MANY_OPS) || e.is(EtcdError.REQUEST_TOO_LARGE)) {
                return e.text();
            }
            throw e;
        }
    }

    /** Sends a transaction, and repeats it while the server rejects it because of a write rate or an overload. */
    private TxnResponse call(TxnRequest txn) throws RpcException {
        long began = System.nanoTime();
        while (true) {
            try {
                return client.call(EtcdMethods.KV_TXN, txn, TxnResponse.class, run.freshLimit());
            } catch (RpcException e) {
                if (!e.is(EtcdError.REQUEST_TOO_MANY_REQUESTS) || System.nanoTime() - began > MAX_WAIT.toNanos()) {
                    throw e;
                }
            }
            if (!throttled) {
                throttled = true;
                progress.erase();
                run.err().println("the member limits the rate of writes; waiting");
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }
}
