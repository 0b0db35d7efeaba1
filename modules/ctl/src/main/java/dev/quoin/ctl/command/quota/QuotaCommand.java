package dev.quoin.ctl.command.quota;

import com.google.protobuf.ByteString;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigType;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.GoQuote;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.QuotaListRequest;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.quota.QuotaRemoveRequest;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.PutResponse;
import java.util.List;

/** The {@code quota} command and its subcommands. The server validates the rules. */
public final class QuotaCommand {
    private QuotaCommand() {}

    public static Command command() {
        return new Command("quota", "<subcommand>", "Limits key prefixes, and limits or blocks clients")
                .in(Groups.OVERVIEW)
                .with(
                        new Command("set", "[prefix]", "Sets the limits of a prefix, a user or an address")
                                .describe(
                                        "Replaces all limits of a prefix, or of the client that --client-user or --client "
                                                + "names. A limit that is omitted or 0 is unlimited. Requests above a client's rate wait. "
                                                + "Each member applies a client's limits separately.")
                                .flags(
                                        Flag.string("bytes", "0", "size of the keys and their history, such as 512MiB"),
                                        Flag.number("keys", 0, "number of keys"),
                                        Flag.number(
                                                "writes-per-second",
                                                0,
                                                "puts to the prefix, or writes of the client, per second on each member"))
                                .flags(LimitCommands.targetFlags())
                                .flags(LimitCommands.limitFlags())
                                .does(arguments -> set(new Run(arguments))),
                        new Command("remove", "[prefix]", "Removes the limits of a prefix, a user or an address")
                                .flags(LimitCommands.targetFlags())
                                .does(arguments -> remove(new Run(arguments))),
                        new Command("list", "", "Lists the quotas, the client limits and their usage")
                                .does(arguments -> list(new Run(arguments))));
    }

    private static void set(Run run) {
        if (LimitCommands.namesClient(run)) {
            LimitCommands.set(run);
            return;
        }
        QuotaRule rule = QuotaRule.newBuilder()
                .setPrefix(prefix(run))
                .setMaxBytes(size(run.flags().text("bytes")))
                .setMaxKeys(run.flags().number("keys"))
                .setMaxWritesPerSecond(run.flags().number("writes-per-second"))
                .build();
        run.with(ExitCode.ERROR, client -> client.call(EtcdMethods.QUOTAS_SET, rule, PutResponse.class, run.limit()));
        run.out().println("Quota for " + quoted(rule.getPrefix()) + " set");
    }

    private static long size(String text) {
        try {
            return (Long) ConfigType.BYTES.parse("bytes", text, List.of());
        } catch (ConfigException e) {
            throw ExitException.badArguments(String.valueOf(e.getMessage()));
        }
    }

    private static void remove(Run run) {
        if (LimitCommands.namesClient(run)) {
            LimitCommands.remove(run);
            return;
        }
        ByteString prefix = prefix(run);
        QuotaRemoveRequest request =
                QuotaRemoveRequest.newBuilder().setPrefix(prefix).build();
        run.with(ExitCode.ERROR, client -> {
            DeleteRangeResponse response =
                    client.call(EtcdMethods.QUOTAS_REMOVE, request, DeleteRangeResponse.class, run.limit());
            if (response.getDeleted() == 0) {
                throw ExitException.of(ExitCode.ERROR, "no quota for " + quoted(prefix) + ": see quota list");
            }
        });
        run.out().println("Quota for " + quoted(prefix) + " removed");
    }

    private static void list(Run run) {
        run.arguments().expect(0, 0, "quota list takes no arguments");
        Endpoints.withNewEnough(run, client -> {
            QuotaListResponse response = client.call(
                    EtcdMethods.QUOTAS_LIST,
                    QuotaListRequest.getDefaultInstance(),
                    QuotaListResponse.class,
                    run.freshLimit());
            run.printer().quotas(LimitCommands.withAllMembers(run, client, response));
            if (response.getIgnored() > 0) {
                run.err()
                        .println("Warning: stored rules that are invalid or too many, and not enforced: "
                                + response.getIgnored() + ". See get --prefix __quoin/");
            }
        });
    }

    private static ByteString prefix(Run run) {
        run.arguments()
                .expect(
                        1,
                        1,
                        "quota " + run.arguments().command().name()
                                + " takes one prefix, --client-user=NAME or --client=IP; --user is your own login");
        if (run.arguments().command().name().equals("set")) {
            LimitCommands.refuseLimitFlags(run);
        }
        return Bytes.of(run.arguments().word(0));
    }

    private static String quoted(ByteString prefix) {
        return GoQuote.quote(Bytes.raw(prefix));
    }
}
