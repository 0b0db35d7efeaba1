package dev.quoin.ctl.command.lock;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Interruption;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import java.util.concurrent.CompletableFuture;

/** The {@code elect} command, which campaigns in an election or observes its leader. */
public final class ElectCommand {
    private static final long SECONDS = 60;

    private ElectCommand() {}

    public static Command command() {
        return new Command("elect", "<election-name> [proposal]", "Campaigns in an election, or observes it")
                .in(Groups.CONCURRENCY)
                .flags(Flag.bool("listen", "observe the election without taking part")
                        .letter("l"))
                .does(arguments -> elect(new Run(arguments)));
    }

    private static void elect(Run run) {
        run.arguments().expect(1, 2, "elect takes one election name argument and an optional proposal argument");
        boolean listen = run.flags().on("listen");
        boolean proposes = run.arguments().count() == 2;
        Interruption interruption = Interruption.begin(run.config().dialTimeout());
        run.with(ExitCode.ERROR, client -> {
            if (!proposes && !listen) {
                throw ExitException.badArguments("no proposal argument but -l not set");
            }
            if (proposes && listen) {
                throw ExitException.badArguments("proposal given but -l is set");
            }
            if (listen) {
                new Observer(run, client, run.arguments().word(0)).run(interruption);
            } else {
                campaign(run, client, interruption);
            }
        });
    }

    private static void campaign(Run run, Client client, Interruption interruption) throws RpcException {
        Session session = Session.open(client, SECONDS, run.limit());
        CompletableFuture<Integer> stop = interruption.takeOver();
        Queue queue = new Queue(client, run.arguments().word(0), session);
        queue.enter(Bytes.of(run.arguments().word(1)), run.limit());
        if (!queue.waitForTurn(stop)) {
            queue.leave(run.freshLimit());
            throw ExitException.of(ExitCode.ERROR, LockCommand.CANCELLED);
        }
        RangeRequest get = RangeRequest.newBuilder().setKey(queue.key()).build();
        run.printer().get(client.call(EtcdMethods.KV_RANGE, get, RangeResponse.class, run.freshLimit()), false);
        run.out().flush();
        CompletableFuture.anyOf(stop, session.lost())
                .handle((done, failure) -> true)
                .join();
        if (!stop.isDone()) {
            throw ExitException.of(ExitCode.ERROR, "elect: session expired");
        }
        queue.leave(run.freshLimit());
    }
}
