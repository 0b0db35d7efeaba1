package dev.quoin.tests.cluster;

import static dev.quoin.tests.cluster.Symptom.APPLIED_PROPOSALS;
import static dev.quoin.tests.cluster.Symptom.CALLS;
import static dev.quoin.tests.cluster.Symptom.CLIENT_BYTES_IN;
import static dev.quoin.tests.cluster.Symptom.CLIENT_BYTES_OUT;
import static dev.quoin.tests.cluster.Symptom.COMMITS;
import static dev.quoin.tests.cluster.Symptom.COMMITTED_PROPOSALS;
import static dev.quoin.tests.cluster.Symptom.FAILED_CALLS;
import static dev.quoin.tests.cluster.Symptom.FAILED_PROPOSALS;
import static dev.quoin.tests.cluster.Symptom.FSYNCS;
import static dev.quoin.tests.cluster.Symptom.LEADER;
import static dev.quoin.tests.cluster.Symptom.LEADER_CHANGES;
import static dev.quoin.tests.cluster.Symptom.MEMORY;
import static dev.quoin.tests.cluster.Symptom.ONE_LEASE_STREAM;
import static dev.quoin.tests.cluster.Symptom.ONE_WATCH_STREAM;
import static dev.quoin.tests.cluster.Symptom.PEER_BYTES_IN;
import static dev.quoin.tests.cluster.Symptom.PEER_BYTES_OUT;
import static dev.quoin.tests.cluster.Symptom.PENDING_PROPOSALS;
import static dev.quoin.tests.cluster.Symptom.SEND_FAILURES;
import static dev.quoin.tests.cluster.Symptom.SIZE_AT_QUOTA;
import static dev.quoin.tests.cluster.Symptom.SLOW_CALLS;
import static dev.quoin.tests.cluster.Symptom.SLOW_COMMITS;
import static dev.quoin.tests.cluster.Symptom.SLOW_FSYNCS;
import static dev.quoin.tests.cluster.Symptom.USE_ABOVE_HALF_OF_QUOTA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Metrics;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.Programs;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Puts an etcd cluster and a Quoin cluster through the same incidents. Both must show exactly the same
 * {@link Symptom}s, except that a slow disk or a lasting isolation must not delay Quoin's calls.
 *
 * <p>Alerts fire on lasting conditions, so the test scrapes repeatedly until one interval shows the expected symptoms.
 * {@code -Dquoin.incidents.seconds=60} makes the intervals long enough to include periodic work.
 */
class IncidentMetricsIT {
    private static final int SECONDS = Integer.getInteger("quoin.incidents.seconds", 2);
    private static final int PUTS_PER_SECOND = 4;
    private static final int QUOTA = 8 << 20;
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();

    private static final Set<Symptom> RUNNING = Set.of(MEMORY, ONE_WATCH_STREAM, ONE_LEASE_STREAM);
    private static final Set<Symptom> IDLE = with(RUNNING, LEADER, PEER_BYTES_IN, PEER_BYTES_OUT);
    private static final Set<Symptom> WRITING = with(
            IDLE, CALLS, CLIENT_BYTES_IN, CLIENT_BYTES_OUT, COMMITTED_PROPOSALS, APPLIED_PROPOSALS, FSYNCS, COMMITS);
    private static final Set<Symptom> ALONE =
            Set.of(MEMORY, CALLS, CLIENT_BYTES_IN, SEND_FAILURES, FAILED_CALLS, FAILED_PROPOSALS);
    private static final Set<Symptom> FULL =
            with(IDLE, CALLS, CLIENT_BYTES_IN, FAILED_CALLS, SIZE_AT_QUOTA, USE_ABOVE_HALF_OF_QUOTA);

    private final List<String> differences = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    @Test
    void metricsMoveAsInEtcd() throws Exception {
        assumeTrue(Peer.findOfServedVersion().isPresent(), Peer.tooOld());
        assumeTrue(
                Programs.onPath("strace").isPresent() && Programs.onPath("ss").isPresent(), "requires strace and ss");
        assumeTrue(System.getProperty("user.name").equals("root"), "attaching strace requires root");
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> etcd = thread.submit(
                    () -> runIncidents("etcd", Peer.findNewest().orElseThrow().server()));
            runIncidents("quoin", ServerProgram.underTest());
            etcd.get();
        }
        assertThat(differences).isEmpty();
    }

    private void runIncidents(String store, ServerProgram program) {
        try (Members members = Members.initialMembers(directory.resolve(store), Collections.nCopies(3, program))) {
            members.each(spec -> spec.flag("--metrics", "extensive").flag("--quota-backend-bytes", "" + QUOTA))
                    .start();
            expect(store + ", idle", members.all(), IDLE);
            Member follower = members.others(members.leader()).getFirst();
            List<Member> majority = members.others(follower);
            expect(store + ", writes", List.of(follower), WRITING);

            try (BackgroundCommand _ = delayFsyncs(follower)) {
                expect(
                        store + ", slow disk",
                        List.of(follower),
                        program.kind() == ServerProgram.Kind.QUOIN
                                ? with(WRITING, SLOW_FSYNCS, SLOW_COMMITS)
                                : with(WRITING, SLOW_FSYNCS, SLOW_COMMITS, SLOW_CALLS, PENDING_PROPOSALS));
            }

            follower.gate().refuse(port -> true);
            majority.forEach(member -> member.gate().admitOnly(majority));
            expectAlone(store + ", partition, minority", List.of(follower), program);
            expect(store + ", partition, majority", majority, with(WRITING, SEND_FAILURES));
            Metrics partitioned = scrape(follower);
            members.all().forEach(member -> member.gate().refuse(port -> false));
            expect(store + ", healed", members.all(), WRITING);
            if (!LEADER_CHANGES.holds(partitioned, scrape(follower))) {
                differences.add(store + ": finding the leader again is not counted as a leader change");
            }

            follower.kill();
            expect(store + ", dead member", majority, with(WRITING, SEND_FAILURES));
            majority.getFirst().kill();
            expectAlone(store + ", no quorum", members.up(), program);

            follower.start();
            majority.getFirst().start();
            Member leader = members.leader();
            fill(leader);
            // etcd proposes the alarm again for each put that it refuses. No alert depends on those log entries.
            expect(
                    store + ", full store",
                    List.of(leader),
                    FULL,
                    COMMITTED_PROPOSALS,
                    APPLIED_PROPOSALS,
                    FSYNCS,
                    COMMITS);
        }
    }

    /** An isolated Quoin member refuses calls at once and ends its streams, so that their clients use other members. */
    private void expectAlone(String incident, List<Member> members, ServerProgram program) {
        boolean isQuoin = program.kind() == ServerProgram.Kind.QUOIN;
        expect(incident, members, isQuoin ? ALONE : with(ALONE, SLOW_CALLS, ONE_WATCH_STREAM, ONE_LEASE_STREAM));
    }

    /** Waits for an interval in which the members together show the expected symptoms and no others. */
    private void expect(String incident, List<Member> members, Set<Symptom> expected, Symptom... ignored) {
        List<MemberClient> clients = members.stream()
                .map(member -> member.client(Duration.ofHours(1)))
                .toList();
        try {
            Map<EtcdMethods, Map<MemberClient, ApiStream>> streams =
                    Map.of(EtcdMethods.WATCH, new HashMap<>(), EtcdMethods.LEASE_KEEP_ALIVE, new HashMap<>());
            long deadline =
                    System.nanoTime() + Eventually.TIMEOUT.plusSeconds(SECONDS).toNanos();
            Set<Symptom> seen;
            do {
                // A member may still be isolated at first, and end the streams. Client libraries reopen them.
                streams.forEach((method, open) -> clients.forEach(client -> open.compute(
                        client,
                        (_, stream) -> stream == null || stream.hasEnded() && expected.containsAll(RUNNING)
                                ? client.api().open(method)
                                : stream)));
                seen = observe(members, expected.contains(CALLS) ? clients : List.of());
                List.of(ignored).forEach(seen::remove);
            } while (!seen.equals(expected) && System.nanoTime() - deadline < 0);
            System.out.println(incident + ": " + seen);
            for (Symptom symptom : Symptom.values()) {
                if (seen.contains(symptom) != expected.contains(symptom)) {
                    differences.add(incident + (seen.contains(symptom) ? ": unexpected " : ": no ") + symptom);
                }
            }
        } finally {
            clients.forEach(MemberClient::close);
        }
    }

    /** Returns the symptoms of one scrape interval, during which the writers send puts at a fixed rate. */
    private static Set<Symptom> observe(List<Member> members, List<MemberClient> writers) {
        List<Metrics> before = members.stream().map(IncidentMetricsIT::scrape).toList();
        for (int i = 0; i < SECONDS * PUTS_PER_SECOND; i++) {
            for (MemberClient writer : writers) {
                var _ = writer.api().callAsync(EtcdMethods.KV_PUT, PUT);
            }
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos() / PUTS_PER_SECOND);
        }
        Set<Symptom> seen = EnumSet.noneOf(Symptom.class);
        for (int i = 0; i < members.size(); i++) {
            Metrics after = scrape(members.get(i));
            for (Symptom symptom : Symptom.values()) {
                if (symptom.holds(before.get(i), after)) {
                    seen.add(symptom);
                }
            }
        }
        return seen;
    }

    private static Metrics scrape(Member member) {
        return Poll.untilSuccess(
                "the metrics of " + member,
                Eventually.TIMEOUT,
                () -> Metrics.of(member.spec().ports().client()));
    }

    /** Uses strace because a preloaded library has no effect on a Go program. */
    private static BackgroundCommand delayFsyncs(Member member) {
        return new Command(List.of(
                        "strace",
                        "--follow-forks",
                        "--output=/dev/null",
                        "--trace=fsync,fdatasync",
                        "--inject=fsync,fdatasync:delay_enter=600ms",
                        "--attach=" + member.node().pid()))
                .background();
    }

    private static void fill(Member member) {
        String value = "x".repeat(64 << 10);
        try (MemberClient client = member.client()) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 10 * QUOTA / value.length(); i++) {
                            client.put("fill/" + i, value);
                        }
                    })
                    .hasMessageContaining("database space exceeded");
        }
    }

    private static Set<Symptom> with(Set<Symptom> symptoms, Symptom... more) {
        Set<Symptom> all = EnumSet.copyOf(symptoms);
        Collections.addAll(all, more);
        return all;
    }
}
