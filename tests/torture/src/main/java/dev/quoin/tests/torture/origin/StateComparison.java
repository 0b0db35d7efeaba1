package dev.quoin.tests.torture.origin;

import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.machine.Shell;
import dev.quoin.tests.torture.traffic.Health;
import dev.quoin.tests.torture.traffic.Traffic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the replicated state of all members, including the rows that no hash covers. It reads copies of the data
 * directories, because a restart could heal a difference.
 */
public final class StateComparison {
    /** The probes of 3 members then exceed the members' {@code --store-sync-bytes}, so their stores reach the disk. */
    private static final int PROBE_ROUNDS = 3;

    private static final int MAX_REPORTED_ROWS = 10;

    private final Cluster cluster;
    private final Traffic traffic;
    private final Health health;
    private final Journal journal;
    private List<String> differences = List.of();

    public StateComparison(Cluster cluster, Traffic traffic, Health health, Journal journal) {
        this.cluster = cluster;
        this.traffic = traffic;
        this.health = health;
        this.journal = journal;
    }

    /** Requires that the members reach the same state within the time bound. The traffic must have ended. */
    public void requireEqual(String situation) {
        cluster.leaderTrouble().faultBegins();
        health.requireIdle();
        long revision = traffic.revision();
        health.require(
                () -> isEqualAt(revision),
                1,
                () -> "the replicated state differs " + situation + ":\n" + String.join("\n", differences) + "\n");
        cluster.leaderTrouble().recovered();
        journal.event("the replicated state is equal " + situation);
        journal.count("comparisons of the replicated state", 1);
    }

    private boolean isEqualAt(long revision) {
        for (int i = 0; i < PROBE_ROUNDS; i++) {
            health.requireAvailable(cluster.servers(), false, "before the comparison of the replicated state");
        }
        Map<Member, ExportedState> states = new LinkedHashMap<>();
        cluster.servers().forEach(member -> states.put(member, export(member, revision)));
        differences = differences(states, revision);
        return differences.isEmpty();
    }

    private static List<String> differences(Map<Member, ExportedState> states, long revision) {
        List<String> found = new ArrayList<>();
        Set<String> names = new TreeSet<>();
        states.forEach((member, state) -> {
            names.addAll(state.rows().keySet());
            if (state.revision() <= revision) {
                found.add(member + " has not synced its store beyond revision " + revision);
            }
        });
        for (String name : names) {
            Map<Member, String> values = new LinkedHashMap<>();
            states.forEach((member, state) -> values.put(member, state.rows().getOrDefault(name, "missing")));
            if (Set.copyOf(values.values()).size() > 1 && found.size() < MAX_REPORTED_ROWS) {
                found.add(name + ": " + values);
            }
        }
        return found;
    }

    private ExportedState export(Member member, long revision) {
        Path copy = cluster.directory().resolve("compared.data");
        Path exported = cluster.directory().resolve("exported.data");
        member.copyDataTo(copy);
        List<String> arguments = new ArrayList<>(
                List.of("export", "--plaintext", "--allow-incomplete", "--data-dir=" + copy, "--to-etcd=" + exported));
        cluster.keyFile().ifPresent(file -> arguments.add("--encryption-key-file=" + file));
        CommandResult result = cluster.quoinutl(arguments);
        journal.require(result.exitCode() == 0, () -> "the export of " + member + " fails with " + result);
        journal.sleep(Duration.ZERO);
        try {
            return ExportedState.read(exported.resolve("member/snap/db"), revision);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Shell.run("rm -rf \"$1\" \"$2\"", copy, exported);
        }
    }
}
