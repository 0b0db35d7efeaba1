package dev.quoin.ctl.command.cluster;

import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Salvage;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.client.TlsException;
import dev.quoin.ctl.run.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the member for a snapshot. A member sends its own state, however stale that is, so it must first prove that
 * it has all acknowledged writes. Each instance is one round of checks over all endpoints.
 */
final class SnapshotSource {
    /** The time for which the command waits for an election or a restart, unless it has a timeout. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private static final Duration RETRY_DELAY = Duration.ofMillis(200);
    private static final Comparator<SnapshotCandidate> PREFERENCE = Comparator.comparing(
                    (SnapshotCandidate candidate) -> candidate.doubt() == null)
            .thenComparing(SnapshotCandidate::mayRecover)
            .thenComparing(SnapshotCandidate::isHealthy)
            .thenComparingLong(candidate -> candidate.status().getRaftAppliedIndex());

    private final Run run;
    private final List<SnapshotCandidate> candidates = new ArrayList<>();
    private final Map<String, RpcException> failures = new LinkedHashMap<>();
    private int failureCode = ExitCode.BAD_CONNECTION;

    private SnapshotSource(Run run) {
        this.run = run;
        run.config().endpoints().forEach(this::check);
        List<String> alarms = candidates.stream()
                .flatMap(candidate -> candidate.status().getErrorsList().stream())
                .toList();
        candidates.replaceAll(each -> alarms.stream().anyMatch(each::isCorruptBy) ? each.asCorrupt() : each);
    }

    /** Returns a client for the best member. Prefers one without errors, and then the one that has applied the most. */
    static Client open(Run run) {
        // A password prompt must not count as waiting.
        run.config();
        Deadline limit = run.flags().isGiven("command-timeout") ? run.freshLimit() : Deadline.in(MAX_WAIT);
        while (true) {
            SnapshotSource round = new SnapshotSource(run);
            SnapshotCandidate chosen = null;
            try {
                chosen = round.choose(limit);
            } finally {
                round.closeAllBut(chosen);
            }
            if (chosen != null) {
                return chosen.client();
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }

    private void check(String endpoint) {
        Client client = null;
        try {
            client = Client.open(Members.at(run, endpoint));
            failureCode = ExitCode.INTERRUPTED;
            candidates.add(SnapshotCandidate.check(run, endpoint, client));
        } catch (RpcException e) {
            failures.put(endpoint, e);
            if (client != null) {
                client.close();
            }
        } catch (TlsException e) {
            throw ExitException.badArguments(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the best member, or null if another round may find one. */
    private @Nullable SnapshotCandidate choose(Deadline limit) {
        long clusters = candidates.stream()
                .map(candidate -> candidate.status().getHeader().getClusterId())
                .distinct()
                .count();
        if (clusters > 1) {
            throw ExitException.of(
                    ExitCode.INTERRUPTED, "the endpoints belong to different clusters: name one with --endpoints");
        }
        SnapshotCandidate best = candidates.stream().max(PREFERENCE).orElse(null);
        if (best != null && (best.doubt() == null || Salvage.isAllowed(run.arguments()))) {
            announce(best);
            return best;
        }
        boolean mayRecover = candidates.stream().anyMatch(SnapshotCandidate::mayRecover)
                || failures.values().stream().anyMatch(RpcException::isTemporary);
        if (mayRecover && !limit.isExpired()) {
            return null;
        }
        throw refusal();
    }

    private void announce(SnapshotCandidate chosen) {
        if (run.config().endpoints().size() > 1) {
            problems(chosen).forEach(problem -> run.out().println("Skipped: " + problem));
            run.out().println("Taking the snapshot from " + chosen.endpoint());
        }
        if (chosen.doubt() != null) {
            run.err().println(Salvage.warning(chosen.endpoint() + " " + chosen.doubt()));
        }
    }

    private ExitException refusal() {
        String problems = String.join("; ", problems(null));
        if (!candidates.isEmpty()) {
            return ExitException.of(ExitCode.INTERRUPTED, Salvage.refusal(problems));
        }
        return failures.size() == 1
                ? run.failure(failureCode, "", failures.values().iterator().next())
                : ExitException.of(ExitCode.INTERRUPTED, "no member can send a snapshot: " + problems);
    }

    private List<String> problems(@Nullable SnapshotCandidate chosen) {
        List<String> problems = new ArrayList<>();
        failures.forEach((endpoint, failure) -> problems.add(endpoint + ": " + failure.text()));
        candidates.stream()
                .filter(candidate -> candidate.doubt() != null && !candidate.equals(chosen))
                .forEach(candidate -> problems.add(candidate.endpoint() + " " + candidate.doubt()));
        return problems;
    }

    private void closeAllBut(@Nullable SnapshotCandidate chosen) {
        candidates.stream()
                .filter(candidate -> !candidate.equals(chosen))
                .forEach(candidate -> candidate.client().close());
    }
}
