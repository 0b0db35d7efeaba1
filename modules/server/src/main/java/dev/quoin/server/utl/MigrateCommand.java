package dev.quoin.server.utl;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.tool.ToolArguments;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * {@code migrate}: copies a member's data to another backend. With the flags of etcdutl, which fits data to a version
 * of etcd, there is nothing to do.
 */
final class MigrateCommand {
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+");

    private MigrateCommand() {}

    static Command command(ToolContext with) {
        return new Command(
                        "migrate",
                        "--from-dir DIR --to-dir DIR [--to-backend NAME] [--to-consensus NAME]",
                        "Copies a stopped member's data directory into a new one of another backend or consensus"
                                + " engine.")
                .flags(
                        Flag.string("from-dir", "", "the data directory"),
                        Flag.string("to-dir", "", "the new data directory"),
                        Flag.string("to-backend", "", "the backend of the new one, if another"),
                        Flag.string(
                                "to-consensus",
                                "",
                                "the consensus engine of the new one, if another: its log begins with the member's"
                                        + " state"),
                        Flag.string("data-dir", "", "taken with --target-version, as by etcdutl: changes nothing"),
                        Flag.string("target-version", "", "the version of etcd that --data-dir is to fit"))
                .flags(MemberFlags.encryption())
                .does(arguments -> run(with, new ToolArguments(arguments).upTo(0)));
    }

    private static void run(ToolContext with, ToolArguments given) {
        Path dataDir = given.path("data-dir");
        if (dataDir != null && !given.text("target-version").isEmpty()) {
            fit(with, dataDir, given.text("target-version"));
            return;
        }
        Path source = given.required("from-dir");
        Path target = given.required("to-dir");
        String consensus = given.text("to-consensus");
        if (consensus.isEmpty()) {
            given.require("to-backend");
        }
        with.plugins().complete();
        new Migration(with.plugins(), MemberFlags.sealing(given), with.out())
                .run(source, target, given.text("to-backend"), consensus);
    }

    private static void fit(ToolContext with, Path directory, String etcd) {
        if (!VERSION.matcher(etcd).matches()) {
            throw ExitException.badArguments("wrong target version format, expected \"X.Y\", got \"" + etcd + "\"");
        }
        DataDirectory.identityAt(directory);
        with.messages()
                .println("nothing to migrate: the data of Quoin is the same whatever version of etcd it stands for;"
                        + " export --etcd-version makes a data directory for an etcd");
    }
}
