package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the loss of a shared log, and the loss of the only member's data directory. */
class LogRecoveryIT {
    @TempDir
    Path directory;

    @Test
    void movesMembersToNewLog() {
        try (Members members =
                onLog(Members.initialMembers(directory, 2), "lost").start()) {
            Member behind = members.all().getFirst();
            Member ahead = members.all().getLast();
            behind.stop();
            Eventually.until("the other member serves", ahead::readsLinearizably);
            long lastSeen;
            try (MemberClient client = ahead.client()) {
                lastSeen = client.put("key", "last");
            }
            ahead.stop();

            loseLog(members);

            CommandResult result = recover(members);

            assertThat(result.exitCode()).as(result.errors()).isZero();
            behind.awaitReady();
            try (MemberClient client = behind.client()) {
                assertThat(client.get("key", false)).isEqualTo("last");
                long raised = client.revision();
                assertThat(raised).isGreaterThan(lastSeen);
                assertThatThrownBy(() -> client.hash(lastSeen)).hasMessageContaining("compacted");
                members.requireEqualHashes(raised);
            }
        }
    }

    @Test
    void earlierBuildNeedsKeepRevision() {
        assumeFalse(UpgradeIT.PREVIOUS.isEmpty(), "-Dquoin.former names no distribution");
        List<ServerProgram> programs =
                List.of(ServerProgram.underTest(), ServerProgram.quoin(UpgradeIT.PREVIOUS.getLast()));
        try (Members members =
                onLog(Members.initialMembers(directory, programs), "lost").start()) {
            long revision;
            try (MemberClient client = members.get(0).client()) {
                revision = client.put("key", "value");
            }
            members.all().forEach(Member::stop);
            loseLog(members);

            assertThat(recover(members).toString())
                    .startsWith("exit code 1")
                    .contains("it runs an earlier build", "--keep-revision");
            recover(members, "--keep-revision").expectSuccess();

            for (Member member : members.all()) {
                member.awaitReady();
                assertThat(member.revision()).isEqualTo(revision);
            }
        }
    }

    @Test
    void wipedOnlyMemberExitsWithAdvice() {
        try (Members members =
                onLog(Members.initialMembers(directory, 1), "log").start()) {
            Member only = members.all().getFirst();
            only.stop();
            only.wipe();
            CommandResult result = only.spec().command().run("", Eventually.TIMEOUT);
            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.errors()).contains("restore a backup on a new log");
        }
    }

    private void loseLog(Members stopped) {
        onLog(stopped, "new").all().forEach(Member::launch);
        stopped.all()
                .forEach(member ->
                        Eventually.until(member + " refuses", () -> member.timesLogged("run quoin recover-log") > 0));
    }

    private static CommandResult recover(Members members, String... flags) {
        List<String> words = new ArrayList<>(List.of(
                ServerProgram.underTest().executable().toString(),
                "recover-log",
                "--old-log-disabled",
                "--consensus=shared-log",
                "--initial-cluster=" + members.initialCluster(),
                "--initial-advertise-peer-urls=" + members.get(0).spec().advertisedPeerUrl()));
        words.addAll(List.of(flags));
        return new Command(words).run("", Eventually.TIMEOUT);
    }

    private Members onLog(Members members, String name) {
        return members.each(spec -> spec.flag("--consensus", "shared-log")
                .flag("--log", "folder")
                .flag("--folder-path", directory.resolve(name).toString()));
    }
}
