package dev.quoin.ctl;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.completion.CompletionCommand;
import dev.quoin.ctl.command.about.AboutCommands;
import dev.quoin.ctl.command.auth.AuthCommand;
import dev.quoin.ctl.command.auth.RoleCommand;
import dev.quoin.ctl.command.auth.UserCommand;
import dev.quoin.ctl.command.check.CheckCommand;
import dev.quoin.ctl.command.cluster.AlarmCommand;
import dev.quoin.ctl.command.cluster.DefragCommand;
import dev.quoin.ctl.command.cluster.DowngradeCommand;
import dev.quoin.ctl.command.cluster.EndpointCommand;
import dev.quoin.ctl.command.cluster.MemberCommand;
import dev.quoin.ctl.command.cluster.MoveLeaderCommand;
import dev.quoin.ctl.command.cluster.SnapshotCommand;
import dev.quoin.ctl.command.diagnose.DiagnoseCommand;
import dev.quoin.ctl.command.kv.CompactionCommand;
import dev.quoin.ctl.command.kv.DelCommand;
import dev.quoin.ctl.command.kv.GetCommand;
import dev.quoin.ctl.command.kv.PutCommand;
import dev.quoin.ctl.command.lease.LeaseCommand;
import dev.quoin.ctl.command.lock.ElectCommand;
import dev.quoin.ctl.command.lock.LockCommand;
import dev.quoin.ctl.command.migrate.MigrateClusterCommand;
import dev.quoin.ctl.command.mirror.MirrorCommand;
import dev.quoin.ctl.command.quota.DuCommand;
import dev.quoin.ctl.command.quota.QuotaCommand;
import dev.quoin.ctl.command.record.RecordCommand;
import dev.quoin.ctl.command.record.ReplayCommand;
import dev.quoin.ctl.command.revert.HistoryCommand;
import dev.quoin.ctl.command.revert.RevertCommand;
import dev.quoin.ctl.command.txn.TxnCommand;
import dev.quoin.ctl.command.view.ContextsCommand;
import dev.quoin.ctl.command.view.DiffCommand;
import dev.quoin.ctl.command.view.LsCommand;
import dev.quoin.ctl.command.view.TopCommand;
import dev.quoin.ctl.command.watch.WatchCommand;
import dev.quoin.ctl.run.Global;
import dev.quoin.ctl.run.Groups;

/** Builds the command tree. */
final class Commands {
    private Commands() {}

    /**
     * Returns the root command.
     *
     * @param program the name that the tool was invoked with
     */
    static Command root(String program) {
        Command root = new Command("", "", "A command line client for etcd and Quoin.").inheritedFlags(Global.flags());
        if (program.equals("etcdctl")) {
            // When invoked as etcdctl, do not suggest commands that etcdctl lacks.
            root.withoutSuggesting(Groups.OVERVIEW);
        }
        return root.with(
                GetCommand.command(),
                PutCommand.command(),
                DelCommand.command(),
                CompactionCommand.command(),
                TxnCommand.command(),
                WatchCommand.command(),
                LeaseCommand.command(),
                AlarmCommand.command(),
                DefragCommand.command(),
                DowngradeCommand.command(),
                EndpointCommand.command(),
                MemberCommand.command(),
                MoveLeaderCommand.command(),
                SnapshotCommand.command(),
                LockCommand.command(),
                ElectCommand.command(),
                AuthCommand.command(),
                RoleCommand.command(),
                UserCommand.command(),
                TopCommand.command(),
                DiagnoseCommand.command(),
                LsCommand.command(),
                DiffCommand.command(),
                RevertCommand.command(),
                HistoryCommand.command(),
                QuotaCommand.command(),
                DuCommand.command(),
                ContextsCommand.command(),
                MigrateClusterCommand.command(),
                RecordCommand.command(),
                ReplayCommand.command(),
                MirrorCommand.command(),
                CheckCommand.command(),
                CompletionCommand.command(root, program, false, System.out).in(Groups.UTILITY),
                AboutCommands.version(),
                AboutCommands.options(root),
                AboutCommands.help(root));
    }
}
