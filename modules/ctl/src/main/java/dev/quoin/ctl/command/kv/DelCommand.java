package dev.quoin.ctl.command.kv;

import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.GoQuote;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import java.util.concurrent.TimeUnit;

/** The {@code del} command, which deletes keys. */
public final class DelCommand {
    private static final long DELAY_SECONDS = 2;

    private DelCommand() {}

    public static Command command() {
        return new Command("del", "[options] <key> [range_end]", "Removes a key, or the keys of a range")
                .in(Groups.KEYS)
                .flags(
                        Flag.bool("prefix", "match all keys with this prefix"),
                        Flag.bool("prev-kv", "print the deleted keys and values"),
                        Flag.bool("from-key", "match all keys greater than or equal to this key, in byte order"),
                        Flag.bool("range", "delete a range without the safety delay"))
                .does(arguments -> delete(new Run(arguments)));
    }

    private static void delete(Run run) {
        DeleteRangeRequest request = request(run.arguments());
        run.with(
                ExitCode.ERROR,
                client -> run.printer()
                        .delete(client.call(
                                EtcdMethods.KV_DELETE_RANGE, request, DeleteRangeResponse.class, run.freshLimit())));
    }

    /** Builds a delete request from the flags and arguments. */
    public static DeleteRangeRequest request(Arguments arguments) {
        arguments.expect(1, 2, "del command needs one argument as key and an optional argument as range_end");
        KeyRange.exclude(arguments, "prefix", "from-key");
        KeyRange range = KeyRange.of(arguments);
        if (arguments.count() > 1 && !arguments.flags().on("range")) {
            warnAndDelay(arguments);
        }
        return DeleteRangeRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.end())
                .setPrevKv(arguments.flags().on("prev-kv"))
                .build();
    }

    private static void warnAndDelay(Arguments arguments) {
        System.err.println("Warning: Keys between " + GoQuote.quote(arguments.word(0)) + " and "
                + GoQuote.quote(arguments.word(1)) + " will be deleted. Please interrupt the command within next "
                + DELAY_SECONDS + " seconds to cancel. You can provide `--range` flag to avoid the delay.");
        try {
            TimeUnit.SECONDS.sleep(DELAY_SECONDS);
        } catch (InterruptedException e) {
            throw ExitException.silent(ExitCode.ERROR);
        }
    }
}
