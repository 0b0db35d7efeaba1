package dev.quoin.ctl.command.cluster;

import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DowngradeRequest;
import dev.quoin.protocol.rpc.DowngradeRequest.DowngradeAction;
import dev.quoin.protocol.rpc.DowngradeResponse;

/** The {@code downgrade} command and its subcommands. */
public final class DowngradeCommand {
    private DowngradeCommand() {}

    public static Command command() {
        return new Command("downgrade", "<TARGET_VERSION>", "Prepares the cluster for an older version")
                .in(Groups.CLUSTER)
                .with(
                        new Command("validate", "<TARGET_VERSION>", "Checks whether a downgrade is possible")
                                .does(arguments ->
                                        run(arguments, "validate", DowngradeAction.VALIDATE, version(arguments))),
                        new Command("enable", "<TARGET_VERSION>", "Starts a downgrade")
                                .does(arguments ->
                                        run(arguments, "enable", DowngradeAction.ENABLE, version(arguments))),
                        new Command("cancel", "", "Cancels a downgrade in progress")
                                .does(arguments -> run(arguments, "cancel", DowngradeAction.CANCEL, "")));
    }

    private static String version(Arguments arguments) {
        arguments.expect(1, Integer.MAX_VALUE, "TARGET_VERSION not provided");
        arguments.expect(1, 1, "too many arguments");
        if (arguments.word(0).isEmpty()) {
            throw ExitException.badArguments("target version not provided");
        }
        return arguments.word(0);
    }

    private static void run(Arguments arguments, String name, DowngradeAction action, String version) {
        Run run = new Run(arguments);
        DowngradeRequest request = DowngradeRequest.newBuilder()
                .setAction(action)
                .setVersion(Raw.text(version))
                .build();
        run.with(
                ExitCode.ERROR,
                client -> run.printer()
                        .downgrade(
                                name,
                                client.call(
                                        EtcdMethods.MAINTENANCE_DOWNGRADE,
                                        request,
                                        DowngradeResponse.class,
                                        run.limit())));
    }
}
