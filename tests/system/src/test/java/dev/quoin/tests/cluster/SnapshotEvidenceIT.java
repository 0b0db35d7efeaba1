package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@code quoinctl snapshot save} succeeds exactly if the snapshot has all acknowledged writes. */
class SnapshotEvidenceIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    @Test
    @Tag("gate")
    void waitsForAnElectionAndRefusesAnIsolatedMember() {
        try (Members members = Members.start(directory, 3)) {
            Member leader = members.leader();
            Member survivor = members.others(leader).getFirst();
            Member other = members.others(leader).getLast();
            long revision = put(leader);

            leader.kill();
            save("quoinctl", survivor, "election").expectSuccess();
            assertRevision("election", revision);

            other.kill();
            assertNeedsFlag(survivor);
            save("../compat/bin/etcdctl", survivor, "etcdctl").expectSuccess();
        }
    }

    @Test
    void acceptsALearnerOnlyWhileItReachesTheLeader() {
        try (Members members = Members.start(directory, 1)) {
            Member leader = members.leader();
            Member learner = new Membership(members).add(true);
            members.joined(learner);
            learner.start();
            long revision = put(leader);

            save("quoinctl", learner, "learner").expectSuccess();
            assertRevision("learner", revision);

            leader.kill();
            assertNeedsFlag(learner);
        }
    }

    private void assertNeedsFlag(Member member) {
        CommandResult refused = save("quoinctl", member, "isolated", "--command-timeout=5s");
        assertThat(refused.exitCode()).isEqualTo(5);
        assertThat(refused.errors()).contains("cannot confirm its data", "add --allow-incomplete");
        assertThat(directory.resolve("isolated")).doesNotExist();

        CommandResult salvaged = save("quoinctl", member, "isolated", "--allow-incomplete");
        assertThat(salvaged.expectSuccess().errors()).contains("may lack acknowledged writes");
        assertThat(directory.resolve("isolated")).exists();
    }

    private static long put(Member member) {
        try (MemberClient client = member.client()) {
            return client.put("key", "value");
        }
    }

    private void assertRevision(String file, long revision) {
        CommandResult status = run("quoinutl", List.of("snapshot", "status", "-w", "json", directory + "/" + file));
        assertThat(status.expectSuccess().text()).contains("\"revision\":" + revision + ",");
    }

    private CommandResult save(String program, Member member, String file, String... flags) {
        List<String> words = new ArrayList<>(List.of("snapshot", "save", directory + "/" + file));
        words.add("--endpoints=" + member.spec().ports().clientEndpoint());
        words.addAll(List.of(flags));
        return run(program, words);
    }

    private static CommandResult run(String program, List<String> words) {
        String path =
                ServerProgram.underTest().executable().resolveSibling(program).toString();
        return new Command(words).through(List.of(path)).run("", TIMEOUT);
    }
}
