package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restores a snapshot on only some members, and starts the others with empty data directories. */
class PartialRestoreIT {
    @TempDir
    static Path snapshots;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"2, false", "2, true", "1, false"})
    void memberThatWasNotRestoredGetsTheData(int restored, boolean autoRepair) {
        String snapshot = snapshot("key");
        try (Members members = Members.initialMembers(directory, 3)) {
            members.each(PartialRestoreIT::useRaft);
            if (autoRepair) {
                members.each(spec -> spec.flag("--auto-repair", "true"));
            }
            List<Member> withData = members.all().subList(0, restored);
            withData.forEach(member -> restore(snapshot, member));
            withData.forEach(Member::launch);
            if (restored > 1) {
                withData.forEach(Member::awaitReady);
            } else {
                Member only = withData.getFirst();
                Eventually.until("a campaign", () -> only.timesLogged("began an election") > 0);
            }
            members.all().subList(restored, 3).forEach(Member::launch);
            members.all().subList(restored > 1 ? restored : 0, 3).forEach(Member::awaitReady);

            for (Member member : members.all()) {
                try (MemberClient client = member.client()) {
                    assertThat(client.count("key", false)).as(member.name()).isEqualTo(1);
                }
            }
        }
    }

    @Test
    void memberFromAnotherSnapshotNeitherVotesNorServes() {
        String snapshot = snapshot("key");
        String other = snapshot("other");
        try (Members members = Members.initialMembers(directory, 3)) {
            members.each(PartialRestoreIT::useRaft);
            Member odd = members.get(0);
            List<Member> others = members.all().subList(1, 3);
            members.all().forEach(member -> restore(member == odd ? other : snapshot, member));
            members.all().forEach(Member::launch);
            others.forEach(Member::awaitReady);

            requireRefusal(odd);
            for (Member member : others) {
                try (MemberClient client = member.client()) {
                    assertThat(client.count("key", false)).as(member.name()).isEqualTo(1);
                }
            }
        }
    }

    @Test
    void memberThatWasRestoredToAnotherRevisionNeitherVotesNorServes() {
        String snapshot = snapshot("key");
        try (Members members = Members.initialMembers(directory, 3)) {
            members.each(PartialRestoreIT::useRaft);
            Member odd = members.get(0);
            List<Member> others = members.all().subList(1, 3);
            others.forEach(member -> restore(snapshot, member));
            List<String> words = new ArrayList<>(List.of("snapshot", "restore", snapshot));
            words.addAll(odd.spec().restoreFlags());
            run("../compat/bin/etcdutl", words.toArray(String[]::new));
            members.all().forEach(Member::launch);
            others.forEach(Member::awaitReady);

            requireRefusal(odd);
            assertThat(odd.timesLogged("or to another revision")).isPositive();
            others.forEach(PartialRestoreIT::requireKey);
        }
    }

    @Test
    void emptyMajorityDoesNotOverwriteTheRestoredMember() {
        String snapshot = snapshot("key");
        try (Members members = Members.initialMembers(directory, 3)) {
            members.each(PartialRestoreIT::useRaft);
            Member restored = members.get(0);
            List<Member> others = members.all().subList(1, 3);
            others.forEach(Member::launch);
            others.forEach(Member::awaitReady);
            restore(snapshot, restored);
            restored.spec().flag("--auto-repair", "true");
            restored.launch();
            requireRefusal(restored);

            // The remedy: the other members get the data from the one that refused them.
            others.forEach(Member::kill);
            others.forEach(Member::wipe);
            restored.kill();
            restore(snapshot, members.get(1));
            members.all().forEach(Member::launch);
            members.all().forEach(Member::awaitReady);
            try (MemberClient client = restored.client()) {
                assertThat(client.count("key", false)).isEqualTo(1);
            }
        }
    }

    @Test
    void memberWithDataFromBeforeTheRestoreDoesNotStopTheOthers() {
        String snapshot = snapshot("key");
        try (Members members = Members.initialMembers(directory, 3)) {
            members.each(PartialRestoreIT::useRaft).start();
            Member skipped = members.get(2);
            try (MemberClient client = skipped.client()) {
                client.put("old", "value");
            }
            members.all().forEach(Member::stop);
            List<Member> restored = members.all().subList(0, 2);
            restored.forEach(Member::wipe);
            restored.forEach(member -> restore(snapshot, member));
            restored.forEach(Member::launch);
            restored.forEach(Member::awaitReady);
            skipped.launch();

            for (Member member : restored) {
                Eventually.until("the refusal", () -> member.timesLogged("has another history") > 0);
                requireKey(member);
            }

            // A member that is restored twice sees the same mismatch, but needs another remedy.
            skipped.kill();
            Member twice = restored.getFirst();
            twice.kill();
            twice.wipe();
            restore(snapshot, twice);
            twice.launch();
            Eventually.until("the remedy", () -> twice.timesLogged("remove the member and add it again") > 0);
        }
    }

    @Test
    void emptyMajorityGetsTheDataAfterABackupRestore() {
        BackupArchive archive = BackupArchive.in(directory);
        NodeSpec source = archive.enable(NodeSpec.of(ServerProgram.underTest(), directory.resolve("source")));
        try (Node node = source.flag("--backup-interval", "50ms").start();
                MemberClient client = new MemberClient(node.ports(), Eventually.TIMEOUT)) {
            client.put("key", "value");
            BackupArchive.awaitCurrent(node.spec());
        }
        try (Members members = Members.initialMembers(directory, 3)) {
            members.each(PartialRestoreIT::useRaft);
            Member restored = members.get(0);
            restore("backup", "--backup-url=" + archive.url(), restored);
            restored.launch();
            Eventually.until("a campaign", () -> restored.timesLogged("began an election") > 0);
            members.get(1).launch();
            members.all().subList(0, 2).forEach(Member::awaitReady);
            // This member finds a cluster that already serves, with another cluster ID than its flags give.
            members.get(2).start();

            members.all().forEach(PartialRestoreIT::requireKey);
        }
    }

    @Test
    void emptyMemberThatFoundARestoredOneDoesNotElectAnEmptyFounder() {
        String snapshot = snapshot("key");
        try (Members members = Members.initialMembers(directory, 3)) {
            members.each(PartialRestoreIT::useRaft);
            Member restored = members.get(0);
            Member founder = members.get(1);
            Member late = members.get(2);
            founder.launch();
            Eventually.until("a campaign", () -> founder.timesLogged("began an election") > 0);
            restore(snapshot, restored);
            restored.spec().flag("--election-timeout", "50000").flag("--initial-election-tick-advance", "false");
            restored.launch();
            requireRefusal(restored);
            late.launch();
            requireRefusal(late);

            // The decision survives a restart during which no restored member runs.
            restored.kill();
            late.kill();
            late.launch();
            requireRefusal(late);

            restored.spec().without("--election-timeout").without("--initial-election-tick-advance");
            restored.launch();
            late.awaitReady();
            requireKey(late);
        }
    }

    @Test
    void emptyMembersWithAutoRepairDoNotFoundAClusterAfterARestart() {
        String snapshot = snapshot("key");
        try (Members members = Members.initialMembers(directory, 3)) {
            members.each(PartialRestoreIT::useRaft).each(spec -> spec.flag("--auto-repair", "true"));
            Member restored = members.get(0);
            List<Member> empty = members.all().subList(1, 3);
            restore(snapshot, restored);
            restored.spec().flag("--election-timeout", "50000").flag("--initial-election-tick-advance", "false");
            restored.launch();
            Eventually.until("the start", () -> restored.timesLogged("failed to reach peer") > 0);
            empty.forEach(Member::launch);
            for (Member member : empty) {
                Eventually.until("the admission", () -> member.timesLogged("opened backend") > 0);
                assertThat(member.spec().dataDir().resolve("member/joins-restore"))
                        .exists();
            }
            members.all().forEach(Member::kill);

            restored.spec().without("--election-timeout").without("--initial-election-tick-advance");
            empty.forEach(Member::launch);
            restored.launch();
            members.all().forEach(Member::awaitReady);
            members.all().forEach(PartialRestoreIT::requireKey);
            for (Member member : empty) {
                Path marker = member.spec().dataDir().resolve("member/joins-restore");
                Eventually.until("the deletion of the marker", () -> !Files.exists(marker));
            }
        }
    }

    @Test
    void memberFromAnotherSnapshotDoesNotServeFromASharedLog() {
        String snapshot = snapshot("key");
        String other = snapshot("other");
        try (Members members = Members.initialMembers(directory, 2)) {
            members.each(spec -> spec.flag("--consensus", "shared-log")
                    .flag("--log", "folder")
                    .flag("--folder-path", directory.resolve("log").toString()));
            Member odd = members.get(1);
            restore("snapshot", snapshot, members.get(0), "--consensus=shared-log");
            restore("snapshot", other, odd, "--consensus=shared-log");
            members.get(0).launch();
            Eventually.until("the log is founded", () -> members.get(0).timesLogged("start a majority") > 0);
            odd.launch();
            Eventually.until(
                    "a decision", () -> odd.timesLogged("has another history") + odd.timesLogged("ready to serve") > 0);
            assertThat(odd.timesLogged("ready to serve")).isZero();
            assertThat(odd.timesLogged("retrying")).isZero();

            odd.kill();
            odd.wipe();
            restore("snapshot", snapshot, odd, "--consensus=shared-log");
            odd.start();
            members.get(0).awaitReady();
            members.all().forEach(PartialRestoreIT::requireKey);
        }
    }

    private static void requireKey(Member member) {
        try (MemberClient client = member.client()) {
            assertThat(client.count("key", false)).as(member.name()).isEqualTo(1);
        }
    }

    private static void useRaft(NodeSpec spec) {
        spec.without("--consensus").without("--log").without("--folder-path");
    }

    private static void requireRefusal(Member member) {
        Eventually.until("the refusal", () -> member.timesLogged("has another history") > 0);
        assertThat(member.timesLogged("ready to serve client requests")).isZero();
    }

    private String snapshot(String key) {
        String file = snapshots.resolve(key + ".db").toString();
        if (Files.exists(Path.of(file))) {
            return file;
        }
        try (Node node = NodeSpec.of(ServerProgram.underTest(), directory.resolve("source-" + key))
                        .start();
                MemberClient client = new MemberClient(node.ports(), Eventually.TIMEOUT)) {
            client.put(key, "value");
            run(
                    "quoinctl",
                    "snapshot",
                    "save",
                    file,
                    "--endpoints=" + node.ports().clientEndpoint());
        }
        return file;
    }

    private static void restore(String snapshot, Member member) {
        restore("snapshot", snapshot, member);
    }

    private static void restore(String tool, String source, Member member, String... flags) {
        List<String> words = new ArrayList<>(List.of(tool, "restore", source));
        words.addAll(member.spec().restoreFlags());
        words.addAll(List.of(flags));
        run("quoinutl", words.toArray(String[]::new));
    }

    private static void run(String program, String... words) {
        List<String> all = new ArrayList<>();
        all.add(ServerProgram.underTest().executable().resolveSibling(program).toString());
        all.addAll(List.of(words));
        new Command(all).run("", Eventually.TIMEOUT).expectSuccess();
    }
}
