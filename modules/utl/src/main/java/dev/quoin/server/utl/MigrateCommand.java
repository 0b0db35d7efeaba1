package dev.quoin.server.utl;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.command.Salvage;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.tool.ToolArguments;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * {@code migrate}: copies a member's data to another backend. etcdutl's flags for migrating to another etcd version are
 * accepted and have no effect.
 */
final class MigrateCommand {
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+");

    private MigrateCommand() {}

    static Command command(ToolContext with) {
        return new Command(
                        "migrate",
                        "--from-dir DIR --to-dir DIR [--to-backend NAME] [--to-consensus NAME]",
                        "Copies a stopped member's data directory to a new one with a different backend or consensus"
                                + " engine.")
                .flags(
                        Flag.string("from-dir", "", "the data directory"),
                        Flag.string("wal-dir", "", "directory of the write-ahead log, if not in the data directory"),
                        Flag.string("to-dir", "", "the new data directory"),
                        Flag.string("to-backend", "", "the target backend; by default that of the source"),
                        Flag.string(
                                "to-consensus",
                                "",
                                "the target consensus engine; a different engine starts a new log from the member's"
                                        + " state"),
                        Flag.string("data-dir", "", "accepted with --target-version, as in etcdutl; has no effect"),
                        Flag.string("target-version", "", "the etcd version to migrate --data-dir to; has no effect"))
                .flags(Salvage.FLAG)
                .flags(MemberFlags.encryption())
                .flags(BackendSettings.CONFIG_FILE)
                .flags(BackendSettings.flags(with.plugins()))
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
        new Migration(
                        with,
                        new BackendSettings(with, given),
                        MemberFlags.sealing(given),
                        new MissingWrites(with, given))
                .run(source, given.path("wal-dir"), target, given.text("to-backend"), consensus);
    }

    private static void fit(ToolContext with, Path directory, String etcd) {
        if (!VERSION.matcher(etcd).matches()) {
            throw ExitException.badArguments("wrong target version format, expected \"X.Y\", got \"" + etcd + "\"");
        }
        DataDirectory.identityAt(directory);
        with.messages()
                .println("nothing to migrate: Quoin's data format does not depend on the etcd version;"
                        + " use export --etcd-version to create an etcd data directory");
    }
}
