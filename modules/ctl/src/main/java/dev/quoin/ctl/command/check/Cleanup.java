package dev.quoin.ctl.command.check;

import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.text.GoQuote;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.command.kv.KeyRange;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.*;
import java.time.Duration;

/** Ensures that a check touches only its own keys, and deletes them afterwards. */
final class Cleanup {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private Cleanup() {}

    /**
     * Fails the command if keys already exist under the check's prefix.
     *
     * @param quote the quotation mark for the error message. The message suggests a command, and encloses that command
     *     in this mark
     */
    static void requireEmptyPrefix(Run run, Client client, String quote) throws RpcException {
        String prefix = run.flags().text("prefix");
        KeyRange range = KeyRange.prefix(prefix);
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.end())
                .setLimit(1)
                .build();
        if (client.call(EtcdMethods.KV_RANGE, request, RangeResponse.class, run.freshLimit())
                        .getKvsCount()
                > 0) {
            throw ExitException.of(
                    ExitCode.INVALID_INPUT,
                    "prefix " + GoQuote.quote(prefix) + " has keys. Delete with " + quote + "etcdctl del --prefix "
                            + prefix + quote + " first");
        }
    }

    /** Deletes the check's keys, then compacts and defragments if the flags request it. */
    static void after(Run run, Client client) throws RpcException {
        KeyRange range = KeyRange.prefix(run.flags().text("prefix"));
        DeleteRangeRequest delete = DeleteRangeRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.end())
                .build();
        long revision = client.call(
                        EtcdMethods.KV_DELETE_RANGE, delete, DeleteRangeResponse.class, Deadline.in(TIMEOUT))
                .getHeader()
                .getRevision();
        if (run.flags().on("auto-compact")) {
            run.out().println("Compacting with revision " + revision);
            CompactionRequest compact = CompactionRequest.newBuilder()
                    .setRevision(revision)
                    .setPhysical(true)
                    .build();
            client.call(EtcdMethods.KV_COMPACT, compact, CompactionResponse.class, Deadline.in(TIMEOUT));
            run.out().println("Compacted with revision " + revision);
        }
        if (run.flags().on("auto-defrag")) {
            for (String endpoint : run.config().endpoints()) {
                defragment(run, endpoint);
            }
        }
    }

    private static void defragment(Run run, String endpoint) throws RpcException {
        run.out().println("Defragmenting " + GoQuote.quote(endpoint));
        try (Client member = run.open(run.config().at(java.util.List.of(endpoint)))) {
            member.call(
                    EtcdMethods.MAINTENANCE_DEFRAGMENT,
                    DefragmentRequest.getDefaultInstance(),
                    DefragmentResponse.class,
                    Deadline.in(TIMEOUT));
        }
        run.out().println("Defragmented " + GoQuote.quote(endpoint));
    }
}
