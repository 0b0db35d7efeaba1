package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Seeds;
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
 * Kills, pauses, partitions and stops members of mixed etcd and Quoin clusters under load. No write may be lost, no
 * read may be stale, and the periodic corruption check must pass. Requires etcd.
 *
 * <p>{@code -Dquoin.mixedmembers.clusters=eqq,qqeee} selects the clusters, with one letter per member.
 * {@code -Dquoin.mixedmembers.seconds=240} sets the duration for each cluster. {@code -Dquoin.mixedmembers.seed=…}
 * repeats a run's random choices.
 */
class MixedMembersIT {
    private static final int SECONDS = Integer.getInteger("quoin.mixedmembers.seconds", 8);
    private static final long SEED = Seeds.of("quoin.mixedmembers.seed");

    /** The corruption check reads the whole history, so longer runs need a longer interval. */
    private static final int CHECK_SECONDS = Math.clamp(SECONDS / 60, 5, 30);

    @TempDir
    Path directory;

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
        try (Members members = Members.initialMembers(directory, programs)
                        .withoutDialBack()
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

    /**
     * Waits until the etcd member has run a corruption check that covers every peer. Only the leader runs this check,
     * so the etcd member is made the leader first. A check does not cover a peer whose response is unusable.
     */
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
