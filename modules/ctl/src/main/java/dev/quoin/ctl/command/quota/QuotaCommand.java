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
        return new Command("quota", "<subcommand>", "Limits the size, keys and write rate of key prefixes")
                .in(Groups.OVERVIEW)
                .with(
                        new Command("set", "<prefix>", "Sets the limits of a prefix")
                                .describe("Replaces all limits of a prefix. A limit that is omitted or 0 is unlimited.")
                                .flags(
                                        Flag.string("bytes", "0", "size of the keys and their history, such as 512MiB"),
                                        Flag.number("keys", 0, "number of keys"),
                                        Flag.number("writes-per-second", 0, "puts per second on each member"))
                                .does(arguments -> set(new Run(arguments))),
                        new Command("remove", "<prefix>", "Removes the limits of a prefix")
                                .does(arguments -> remove(new Run(arguments))),
                        new Command("list", "", "Lists the quotas and their usage")
                                .does(arguments -> list(new Run(arguments))));
    }

    private static void set(Run run) {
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
        run.with(ExitCode.ERROR, client -> {
            QuotaListResponse response = client.call(
                    EtcdMethods.QUOTAS_LIST,
                    QuotaListRequest.getDefaultInstance(),
                    QuotaListResponse.class,
                    run.limit());
            run.printer().quotas(response);
            if (response.getIgnored() > 0) {
                run.err()
                        .println("Warning: stored rules that are invalid or too many, and not enforced: "
                                + response.getIgnored() + ". See get --prefix __quoin/quota/");
            }
        });
    }

    private static ByteString prefix(Run run) {
        run.arguments().expect(1, 1, "quota " + run.arguments().command().name() + " takes one prefix");
        return Bytes.of(run.arguments().word(0));
    }

    private static String quoted(ByteString prefix) {
        return GoQuote.quote(Bytes.raw(prefix));
    }
}
