package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Clusters of etcds and Quoins whose members are killed, paused, cut off and left behind under load: nothing is lost,
 * no read is too old, and the comparison of hashes that both kinds make finds nothing. Needs an etcd.
 *
 * <p>{@code -Dquoin.mixedmembers.clusters=eqq,qqeee} says which clusters, a letter for each member;
 * {@code -Dquoin.mixedmembers.seconds=240} how long each is troubled, and {@code -Dquoin.mixedmembers.seed=…} repeats a
 * run's choices.
 */
class MixedMembersIT {
    private static final int SECONDS = Integer.getInteger("quoin.mixedmembers.seconds", 8);
    private static final long SEED = Long.getLong("quoin.mixedmembers.seed", new Random().nextLong());

    /** A comparison reads the whole history, which grows with the length of the run. */
    private static final int CHECK_SECONDS = Math.clamp(SECONDS / 60, 5, 30);

    @TempDir
    Path folder;

    static Stream<String> clusters() {
        return Stream.of(
                System.getProperty("quoin.mixedmembers.clusters", "eqq,qee").split(","));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void losesNothing(String kinds) {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        System.out.println(kinds + " for " + SECONDS + " s, -Dquoin.mixedmembers.seed=" + SEED);
        Peer peer = Peer.require();
        List<ServerProgram> programs = kinds.chars()
                .mapToObj(kind -> kind == 'e' ? peer.server() : ServerProgram.underTest())
                .toList();
        try (Members members = Members.founders(folder, programs)
                        .each(spec -> spec.flag("--snapshot-count", Integer.toString(Faults.LOG_ENTRIES))
                                .flag(peer.flag("--snapshot-catchup-entries"), Integer.toString(Faults.LOG_ENTRIES))
                                .flag(peer.flag("--corrupt-check-time"), CHECK_SECONDS + "s"))
                        .start();
                Load load = Load.on(members)) {
            Faults faults = new Faults(members, load, new Random(SEED));
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
            do {
                faults.next();
            } while (System.nanoTime() < end);
            System.out.println(faults.counts());
            load.verify();
            awaitCorruptionCheck(members, members.get(kinds.indexOf('e')));
            for (Member member : members.all()) {
                try (MemberClient client = member.client()) {
                    assertThat(client.status().getErrorsList()).as("alarms").isEmpty();
                }
            }
        }
    }

    /** Only a leader compares hashes, and it passes over members whose answer it cannot use. */
    private static void awaitCorruptionCheck(Members members, Member etcd) {
        String withAll = "\"number-of-peers-checked\":" + (members.all().size() - 1);
        long before = etcd.timesLogged(withAll);
        Member leader = members.leader();
        if (leader != etcd) {
            try (MemberClient client = leader.client()) {
                Membership.moveLeader(client, etcd.id());
            }
        }
        Eventually.until(etcd + " compares its hash with all others", () -> etcd.timesLogged(withAll) > before);
    }
}
