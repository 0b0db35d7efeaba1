package dev.quoin.ctl.command.kv;

import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.ResponseStream;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.decode.Kubernetes;
import dev.quoin.ctl.print.Printer;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RangeStreamResponse;

/** The {@code get} command, which prints keys and values. */
public final class GetCommand {
    private GetCommand() {}

    public static Command command() {
        return new Command("get", "[options] <key> [range_end]", "Prints a key, or the keys of a range")
                .in(Groups.KEYS)
                .flags(
                        Flag.string("consistency", "l", "linearizable (l) or serializable (s)"),
                        Flag.string("order", "", "order of the results: ASCEND or DESCEND (ASCEND by default)"),
                        Flag.string("sort-by", "", "sort target: CREATE, KEY, MODIFY, VALUE or VERSION"),
                        Flag.number("limit", 0, "maximum number of results (0 for all)"),
                        Flag.bool("prefix", "match all keys with this prefix"),
                        Flag.bool("from-key", "match all keys greater than or equal to this key, in byte order"),
                        Flag.number("rev", 0, "the revision to read (0 for the newest)"),
                        Flag.bool("keys-only", "print only the keys"),
                        Flag.bool("count-only", "print only the number of keys, with --write-out=fields"),
                        Flag.bool("print-value-only", "print only the values, with --write-out=simple"),
                        Flag.number("min-create-rev", 0, "only keys that were created at this revision or later"),
                        Flag.number("max-create-rev", 0, "only keys that were created at this revision or earlier"),
                        Flag.number("min-mod-rev", 0, "only keys that were last changed at this revision or later"),
                        Flag.number("max-mod-rev", 0, "only keys that were last changed at this revision or earlier"),
                        Flag.bool("stream", "stream the response in chunks (RangeStream)"),
                        Flag.string("decode", "", "decode values: k8s for Kubernetes objects"))
                .does(arguments -> get(new Run(arguments)));
    }

    private static void get(Run run) {
        RangeRequest request = request(run.arguments());
        Kubernetes.Decoder decoder = Kubernetes.decoder(run.flags().text("decode"));
        Printer printer = run.printer();
        run.with(ExitCode.ERROR, client -> {
            RangeResponse response = run.flags().on("stream")
                    ? stream(run, client, request)
                    : client.call(EtcdMethods.KV_RANGE, request, RangeResponse.class, run.limit());
            if (run.flags().on("count-only") && !printer.is("fields")) {
                throw ExitException.badArguments("--count-only is only for `--write-out=fields`");
            }
            boolean valuesOnly = run.flags().on("print-value-only");
            if (valuesOnly && !printer.is("simple")) {
                throw ExitException.badArguments("print-value-only is only for `--write-out=simple`");
            }
            printer.get(decoder.decode(response), valuesOnly);
        });
    }

    private static RangeResponse stream(Run run, Client client, RangeRequest request) throws RpcException {
        RangeResponse.Builder whole = RangeResponse.newBuilder();
        ResponseStream<RangeStreamResponse> chunks =
                client.stream(EtcdMethods.KV_RANGE_STREAM, request, RangeStreamResponse.class, run.limit());
        for (RangeStreamResponse chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
            whole.mergeFrom(chunk.getRangeResponse());
        }
        return whole.build();
    }

    /** Builds a range request from the flags and arguments. */
    public static RangeRequest request(Arguments arguments) {
        if (arguments.count() == 0) {
            throw ExitException.badArguments(
                    "get command needs one argument as key and an optional argument as range_end");
        }
        KeyRange.exclude(arguments, "prefix", "from-key");
        KeyRange.exclude(arguments, "keys-only", "count-only");
        boolean serializable = isSerializable(arguments.flags().text("consistency"));
        KeyRange range = KeyRange.of(arguments);
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.end())
                .setSerializable(serializable)
                .setLimit(arguments.flags().number("limit"))
                .setRevision(Math.max(0, arguments.flags().number("rev")))
                .setKeysOnly(arguments.flags().on("keys-only"))
                .setCountOnly(arguments.flags().on("count-only"));
        GetFilters.sort(arguments.flags(), request);
        GetFilters.revisions(arguments.flags(), request);
        return request.build();
    }

    /** Parses the value of {@code --consistency}. Returns true for serializable, or false for linearizable. */
    public static boolean isSerializable(String consistency) {
        return switch (consistency) {
            case "s" -> true;
            case "l" -> false;
            default ->
                throw ExitException.of(
                        ExitCode.BAD_FEATURE,
                        "unknown consistency flag " + dev.quoin.cli.text.GoQuote.quote(consistency));
        };
    }
}
