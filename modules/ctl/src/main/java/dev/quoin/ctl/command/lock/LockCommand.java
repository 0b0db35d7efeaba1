package dev.quoin.ctl.command.lock;

import com.google.protobuf.ByteString;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Interruption;
import dev.quoin.ctl.run.Processes;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The {@code lock} command, which acquires a lock. If a subprocess is given, the lock is held until the subprocess
 * exits. Without a subprocess, the lock is held until the user interrupts the command.
 */
public final class LockCommand {
    /** The error that etcdctl prints if it is interrupted while waiting for a lock or for leadership. */
    static final String CANCELLED = "context canceled";

    private static final long SECONDS = 10;

    private LockCommand() {}

    public static Command command() {
        return new Command(
                        "lock",
                        "<lockname> [exec-command arg1 arg2 ...]",
                        "Acquires a lock, and optionally runs a command under it")
                .in(Groups.CONCURRENCY)
                .flags(Flag.number("ttl", SECONDS, "seconds until the lock is released if this process dies"))
                .does(arguments -> lock(new Run(arguments)));
    }

    private static void lock(Run run) {
        run.arguments()
                .expect(1, Integer.MAX_VALUE, "lock takes a lock name argument and an optional command to execute");
        Interruption interruption = Interruption.begin(run.config().dialTimeout());
        run.with(ExitCode.ERROR, client -> {
            long seconds = run.flags().number("ttl") > 0 ? run.flags().number("ttl") : 60;
            Session session = Session.open(client, seconds, run.limit());
            CompletableFuture<Integer> stop = interruption.takeOver();
            Queue queue = new Queue(client, run.arguments().word(0), session);
            long revision = queue.enter(ByteString.EMPTY, run.limit()).getRevision();
            List<String> command =
                    run.arguments().words().subList(1, run.arguments().count());
            // Do not start the subprocess after an interrupt, even if the lock was acquired.
            if (!queue.waitForTurn(stop) || stop.isDone() && !command.isEmpty()) {
                queue.leave(run.freshLimit());
                throw ExitException.of(ExitCode.ERROR, CANCELLED);
            }
            // If the lease ended during the wait, the key is gone, and another client may hold the lock.
            RangeRequest get = RangeRequest.newBuilder().setKey(queue.key()).build();
            RangeResponse held = client.call(EtcdMethods.KV_RANGE, get, RangeResponse.class, run.freshLimit());
            if (held.getKvsCount() == 0) {
                throw ExitException.of(ExitCode.ERROR, "mutex: session is expired");
            }
            if (command.isEmpty()) {
                hold(run, held, queue, session, stop);
            } else {
                runUnder(run, queue, revision, command);
            }
        });
    }

    private static void runUnder(Run run, Queue queue, long revision, List<String> command) throws RpcException {
        Processes.Ended ended = Processes.run(
                command, Map.of("ETCD_LOCK_KEY", Bytes.raw(queue.key()), "ETCD_LOCK_REV", Long.toString(revision)));
        queue.leave(run.freshLimit());
        if (!ended.failure().isEmpty()) {
            throw ExitException.of(ended.code() < 0 ? ExitCode.ERROR : ended.code(), ended.failure());
        }
    }

    private static void hold(Run run, RangeResponse held, Queue queue, Session session, CompletableFuture<Integer> stop)
            throws RpcException {
        run.printer().get(held, false);
        run.out().flush();
        CompletableFuture.anyOf(stop, session.lost())
                .handle((done, failure) -> true)
                .join();
        if (!stop.isDone()) {
            throw ExitException.of(ExitCode.ERROR, "session expired");
        }
        queue.leave(run.freshLimit());
    }
}
