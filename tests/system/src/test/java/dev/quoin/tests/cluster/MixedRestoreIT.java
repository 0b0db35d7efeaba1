package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Restores each member from one snapshot with its own program's tool. The other program is etcd, or the last release if
 * {@code -Dquoin.former} lists it, as in {@link UpgradeIT}.
 */
class MixedRestoreIT {
    private static final ServerProgram CURRENT = new ServerProgram(
            ServerProgram.Kind.QUOIN, ServerProgram.underTest().executable(), false);

    @TempDir
    Path directory;

    static Stream<ServerProgram> formerReleases() {
        return UpgradeIT.PREVIOUS.stream().map(ServerProgram::quoin);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("formerReleases")
    void followsALeaderOfAFormerRelease(ServerProgram former) {
        follows(former);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("formerReleases")
    void leadsMembersOfAFormerRelease(ServerProgram former) {
        leads(former);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("formerReleases")
    void sharesALogWithAFormerRelease(ServerProgram former) {
        for (List<ServerProgram> programs : List.of(List.of(former, CURRENT), List.of(CURRENT, former))) {
            Path home = directory.resolve(programs.getFirst() == former ? "former-first" : "current-first");
            String snapshot = snapshot(former, "key");
            try (Members members = Members.initialMembers(home, programs)) {
                members.each(spec -> spec.flag("--consensus", "shared-log")
                        .flag("--log", "folder")
                        .flag("--folder-path", home.resolve("log").toString()));
                members.all().forEach(member -> restore(snapshot, member, "--consensus=shared-log"));
                Member first = members.get(0);
                first.launch();
                Eventually.until(
                        "the log is founded",
                        () -> first.timesLogged("start a majority") + first.timesLogged("ready to serve") > 0);
                members.get(1).start();
                first.awaitReady();
                requireOneCluster(members);
            }
        }
    }

    @Test
    void followsAnEtcdLeader() {
        follows(etcd());
    }

    @Test
    void leadsEtcdMembers() {
        leads(etcd());
    }

    @Test
    void refusesEtcdMembersFromAnotherSnapshot() {
        ServerProgram etcd = etcd();
        String snapshot = snapshot(etcd, "key");
        String other = snapshot(etcd, "other");
        try (Members members = Members.initialMembers(directory, List.of(etcd, etcd, CURRENT))) {
            Member quoin = members.get(2);
            members.all().forEach(member -> restore(member == quoin ? other : snapshot, member));
            members.all().forEach(Member::launch);
            members.all().subList(0, 2).forEach(Member::awaitReady);
            requireRefusal(quoin);

            // The remedy that the error names.
            quoin.kill();
            quoin.wipe();
            quoin.spec().flag("--initial-cluster-state", "existing");
            quoin.start();
            requireOneCluster(members);
        }
    }

    @Test
    void refusesEtcdMembersUntilTheyAreRestoredToTheSameRevision() {
        ServerProgram etcd = etcd();
        String snapshot = snapshot(etcd, "key");
        try (Members members = Members.initialMembers(directory, List.of(etcd, etcd, CURRENT))) {
            Member quoin = members.get(2);
            List<Member> others = members.all().subList(0, 2);
            members.all().forEach(member -> restoreWith(snapshot, member, List.of()));
            members.all().forEach(Member::launch);
            others.forEach(Member::awaitReady);
            requireRefusal(quoin);
            assertThat(quoin.timesLogged("quoinutl raises the revision and etcdutl does not"))
                    .isPositive();

            members.all().forEach(Member::kill);
            for (Member member : members.all()) {
                member.wipe();
                restoreWith(snapshot, member, List.of("--bump-revision=1000000000", "--mark-compacted"));
            }
            members.all().forEach(Member::launch);
            members.all().forEach(Member::awaitReady);
            requireOneCluster(members);
        }
    }

    @Test
    void refusesTheEtcdClusterFromWhichTheSnapshotWasTaken() {
        ServerProgram etcd = etcd();
        try (Members members =
                Members.initialMembers(directory, List.of(etcd, etcd, etcd)).start()) {
            Member restored = members.get(2);
            try (MemberClient client = restored.client()) {
                client.put("key", "value");
            }
            String snapshot = save(restored.node(), "key");
            restored.kill();
            restored.wipe();
            restored.spec().program(CURRENT);
            restore(snapshot, restored);
            restored.launch();
            requireRefusal(restored);
        }
    }

    /**
     * Both snapshots have the same hash at the earlier one's revision. As the leader, the member would erase a write.
     */
    @Test
    void refusesEtcdMembersFromALaterSnapshotOfTheSameCluster() {
        ServerProgram etcd = etcd();
        String earlier;
        String later;
        try (Node node = NodeSpec.of(etcd, directory.resolve("source")).start();
                MemberClient client = new MemberClient(node.ports(), Eventually.TIMEOUT)) {
            client.put("key", "value");
            earlier = save(node, "earlier");
            client.put("later", "value");
            later = save(node, "later");
        }
        try (Members members = Members.initialMembers(directory, List.of(CURRENT, etcd, etcd))) {
            Member quoin = members.get(0);
            members.all().forEach(member -> restore(member == quoin ? earlier : later, member));
            members.all().subList(0, 2).forEach(Member::launch);
            requireRefusal(quoin);

            members.get(2).start();
            try (MemberClient client = members.get(1).client()) {
                assertThat(client.count("later", false)).isEqualTo(1);
            }
        }
    }

    /** The member would replay the cluster's log onto a state that already has those writes. */
    @Test
    void refusesTheSourceClusterEvenIfTheMemberNeverStartedInIt() {
        try (Members members = Members.initialMembers(directory, List.of(CURRENT, CURRENT, CURRENT))) {
            List<Member> majority = members.all().subList(0, 2);
            majority.forEach(Member::launch);
            majority.forEach(Member::awaitReady);
            try (MemberClient client = members.get(0).client()) {
                client.put("key", "value");
            }
            Member restored = members.get(2);
            restore(save(members.get(0).node(), "key"), restored);
            restored.launch();
            requireRefusal(restored);
        }
    }

    private void follows(ServerProgram other) {
        String snapshot = snapshot(other, "key");
        try (Members members = Members.initialMembers(directory, List.of(other, other, CURRENT))) {
            members.all().forEach(member -> restore(snapshot, member));
            List<Member> majority = members.all().subList(0, 2);
            majority.forEach(Member::launch);
            majority.forEach(Member::awaitReady);
            members.get(2).start();
            requireOneCluster(members);
        }
    }

    /** The log of the current release is longer, so it wins the election against a single peer. */
    private void leads(ServerProgram other) {
        String snapshot = snapshot(other, "key");
        try (Members members = Members.initialMembers(directory, List.of(CURRENT, other, other))) {
            members.all().forEach(member -> restore(snapshot, member));
            List<Member> majority = members.all().subList(0, 2);
            majority.forEach(Member::launch);
            majority.forEach(Member::awaitReady);
            members.get(2).start();
            requireOneCluster(members);
        }
    }

    private static ServerProgram etcd() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        Peer peer = Peer.require();
        assumeTrue(Files.isExecutable(peer.bin().resolve("etcdutl")), "no etcdutl beside etcd in " + peer.bin());
        return peer.server();
    }

    private static void requireRefusal(Member member) {
        Eventually.until(
                "a decision",
                () -> member.timesLogged("has another history") + member.timesLogged("accepting a member") > 0);
        assertThat(member.timesLogged("accepting a member")).isZero();
        assertThat(member.timesLogged("ready to serve client requests")).isZero();
    }

    private static void requireOneCluster(Members members) {
        long revision = 0;
        for (Member member : members.all()) {
            try (MemberClient client = member.client()) {
                assertThat(client.count("key", false)).as(member.name()).isEqualTo(1);
                revision = client.put("from-" + member.name(), "value");
            }
        }
        members.requireEqualHashes(revision);
    }

    private String snapshot(ServerProgram program, String key) {
        try (Node node =
                        NodeSpec.of(program, directory.resolve("source-" + key)).start();
                MemberClient client = new MemberClient(node.ports(), Eventually.TIMEOUT)) {
            client.put(key, "value");
            return save(node, key);
        }
    }

    private String save(Node node, String name) {
        String file = directory.resolve(name + ".db").toString();
        String endpoints = "--endpoints=" + node.ports().clientEndpoint();
        run(node.spec().program(), "ctl", List.of("snapshot", "save", file, endpoints));
        return file;
    }

    /** Keeps the revision, as etcdutl and 60597e31 do by default. */
    private static void restore(String snapshot, Member member, String... flags) {
        List<String> all = new ArrayList<>(List.of(flags));
        if (member.spec().program().isQuoin()) {
            all.add("--bump-revision=0");
        }
        restoreWith(snapshot, member, all);
    }

    private static void restoreWith(String snapshot, Member member, List<String> flags) {
        List<String> words = new ArrayList<>(List.of("snapshot", "restore", snapshot));
        words.addAll(member.spec().restoreFlags());
        words.addAll(flags);
        run(member.spec().program(), "utl", words);
    }

    /** Runs the program's own tool: quoinctl, quoinutl, etcdctl or etcdutl. */
    private static void run(ServerProgram program, String suffix, List<String> words) {
        String tool = (program.isQuoin() ? "quoin" : "etcd") + suffix;
        List<String> all = new ArrayList<>(words);
        all.addFirst(program.executable().resolveSibling(tool).toString());
        new Command(all).run("", Eventually.TIMEOUT).expectSuccess();
    }
}
