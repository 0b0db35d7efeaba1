package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.TinyStructures;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Migrates a cluster from etcd to Quoin and back, one member at a time, under a Kubernetes workload. Requests may fail
 * only during elections, no acknowledged write may be lost, and hashes must match after each step. Requires etcd.
 *
 * <p>{@code -Dquoin.migration.etcds=/a:/b:/c} names three etcd installations, whose minor versions may differ by one.
 * {@code -Dquoin.migration.members=3} sets how many members are replaced. After each step, the workload runs once under
 * an etcd leader and once under a Quoin leader. {@code -Dquoin.migration.requests=10000} sets the number of requests in
 * each run. Each replaced member has another backend.
 */
@Tag("gate")
class MigrationIT {
    private static final int EXCHANGED = Integer.getInteger("quoin.migration.members", 1);
    private static final int REQUESTS = Integer.getInteger("quoin.migration.requests", 200);
    private static final long SEED = Seeds.of("quoin.migration.seed");
    private static final String FOLDERS = System.getProperty("quoin.migration.etcds", "");
    private static final List<String> BACKENDS = List.of("rocksdb", "lmdb", "mapdb");
    private static final int KEPT_REVISIONS = 40;

    @TempDir
    Path directory;

    private List<Peer> etcds;

    @BeforeEach
    void findEtcds() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        etcds = FOLDERS.isEmpty()
                ? Collections.nCopies(3, Peer.require())
                : Arrays.stream(FOLDERS.split(File.pathSeparator))
                        .map(bin -> new Peer(Path.of(bin)))
                        .toList();
    }

    /** The Quoin members have history generations when they are rolled back. */
    @Test
    void migratesAndRollsBackUnderKubernetesLoad() {
        try (Members members = members().each(TinyStructures::enable).start()) {
            thereAndBack(members, MigrationIT::discardGenerations);
        }
    }

    @Test
    void migratesAndRollsBackWithTlsAndAuth() {
        Certificates certificates = new Certificates(directory);
        try (Members members = members()) {
            certificates.require(members);
            members.start();
            try (MemberClient client = members.leader().client()) {
                certificates.enableUsers(client);
            }
            thereAndBack(members, (_, _) -> {});
        }
    }

    private Members members() {
        return Members.initialMembers(
                directory, etcds.stream().map(Peer::server).toList());
    }

    private void thereAndBack(Members members, BiConsumer<Member, ControlPlane> beforeRollback) {
        System.out.println("-Dquoin.migration.seed=" + SEED);
        MemberConverter exchange = new MemberConverter(
                etcds.stream().map(Peer::version).sorted().findFirst().orElseThrow());
        try (ControlPlane plane = ControlPlane.on(members, SEED)) {
            step(members, plane);
            for (int i = 0; i < EXCHANGED; i++) {
                // etcd would reject the flag, but ignores the variable.
                members.get(i).spec().environment("QUOIN_BACKEND", BACKENDS.get(i));
                exchange(
                        members,
                        plane,
                        exchange,
                        members.get(i),
                        ServerProgram.underTest(),
                        "--backend=" + BACKENDS.get(i));
            }
            for (int i = 0; i < EXCHANGED; i++) {
                beforeRollback.accept(members.get(i), plane);
                exchange(members, plane, exchange, members.get(i), etcds.get(i).server());
            }
            plane.verify();
        }
    }

    /** Compacts until a member has generations, and then past the first of them. */
    private static void discardGenerations(Member member, ControlPlane plane) {
        Eventually.until(member + " has generations", () -> {
            compact(member, plane);
            return member.generations() > 1;
        });
        // The first of these requests may keep the end of the oldest generation.
        compact(member, plane);
        compact(member, plane);
        assertThat(member.generations()).isPositive();
        assertThat(TinyStructures.cacheHits(member.spec().ports())).isPositive();
    }

    /** Only a request that a Quoin member has encoded permits generations. */
    private static void compact(Member through, ControlPlane plane) {
        plane.compact(through, KEPT_REVISIONS);
        long revision = through.revision();
        while (through.revision() < revision + 2 * KEPT_REVISIONS) {
            plane.awaitRequests(KEPT_REVISIONS);
        }
    }

    private static void exchange(
            Members members,
            ControlPlane plane,
            MemberConverter exchange,
            Member member,
            ServerProgram by,
            String... flags) {
        if (members.leader() == member) {
            plane.elect("shutdown of the leader " + member, member::stop);
        } else {
            member.stop();
        }
        exchange.replace(member, by, flags);
        member.start();
        step(members, plane);
        System.out.println(member + " is " + by + ", equal hashes");
    }

    /**
     * Runs the workload once under an etcd leader and once under a Quoin leader, and then compares the members' hashes.
     * If the cluster has only one kind of member, the workload runs only once.
     */
    private static void step(Members members, ControlPlane plane) {
        for (ServerProgram.Kind kind : ServerProgram.Kind.values()) {
            members.all().stream()
                    .filter(member -> member.spec().program().kind() == kind)
                    .findFirst()
                    .ifPresent(member -> lead(members, plane, member));
        }
        members.requireEqualHashes(members.leader().revision());
        plane.requireEqualHistory();
        plane.compact();
    }

    private static void lead(Members members, ControlPlane plane, Member next) {
        Member leader = members.leader();
        if (leader != next) {
            plane.elect("handover from " + leader + " to " + next, () -> {
                try (MemberClient client = leader.client()) {
                    Membership.moveLeader(client, next.id());
                }
                Eventually.until(next + " leads", () -> members.leader() == next);
            });
        }
        plane.awaitRequests(REQUESTS);
    }
}
