package dev.quoin.node.check;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Label;
import dev.quoin.api.transport.Call;
import dev.quoin.core.cost.MinuteChecks;
import dev.quoin.core.response.CallResponses;
import dev.quoin.protocol.check.CheckListResponse;
import dev.quoin.protocol.check.CheckResult;
import dev.quoin.protocol.check.CheckResult.Severity;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs all {@linkplain NamedCheck checks} periodically, and serves {@link EtcdMethods#CHECKS_LIST} from their latest
 * results. Thread-safe.
 *
 * <p>The checks that read the disk have their own agent. If it hangs, their results become unknown, and the other
 * checks continue.
 */
public final class HealthChecks implements AutoCloseable {
    static final long INTERVAL_NANOS = 2_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(HealthChecks.class);
    private static final long MAX_AGE_NANOS = 30_000_000_000L;
    private static final int MAX_RESULTS_PER_CHECK = 10;

    private final MemberFacts facts;
    private final MinuteChecks minute;
    private final Agent memoryAgent;
    private final Agent diskAgent;
    private final Map<NamedCheck, Outcome> latest = new ConcurrentHashMap<>();

    private record Outcome(List<CheckResult> results, long nanoTime) {}

    /**
     * Registers the metric, and starts the agent for the checks that read the disk.
     *
     * @param agent runs the other checks; must never wait for the disk
     * @param minute receives all results
     */
    public HealthChecks(Host host, Agent agent, MemberFacts facts, MinuteChecks minute) {
        this.facts = facts;
        this.minute = minute;
        this.memoryAgent = agent;
        this.diskAgent = host.startAgent("checks", 1, () -> {});
        facts.exchange()
                .contribute((status, _) -> status.setClockMillis(host.clock().wallMillis()));
        for (NamedCheck check : NamedCheck.values()) {
            host.meters()
                    .gauge(
                            "quoin_health_check",
                            "The worst result of a check: 0 for OK, 1 for a warning, 2 for an error, -1 if unknown.",
                            () -> level(check),
                            new Label("id", check.name()));
        }
    }

    /** Starts the periodic runs. The first is delayed, so that it does not slow down the start. */
    public void start() {
        start(memoryAgent, NamedCheck.Reads.MEMORY, () -> facts.watches().refresh());
        start(diskAgent, NamedCheck.Reads.DISK, () -> facts.names().refresh(facts.store()));
    }

    private void start(Agent agent, NamedCheck.Reads reads, Runnable prepare) {
        Map<NamedCheck, Check> checks = new EnumMap<>(NamedCheck.class);
        agent.schedule(INTERVAL_NANOS / 2, () -> {
            Stream.of(NamedCheck.values())
                    .filter(check -> check.reads == reads)
                    .forEach(check -> checks.put(check, check.create.apply(facts)));
            runRegularly(agent, prepare, checks);
        });
    }

    private void runRegularly(Agent agent, Runnable prepare, Map<NamedCheck, Check> checks) {
        try {
            prepare.run();
        } catch (RuntimeException e) {
            LOG.debug("the health checks keep their previous facts", e);
        }
        checks.forEach((named, check) -> {
            List<CheckResult> results = run(named, check);
            latest.put(named, new Outcome(results, facts.clock().nanoTime()));
            minute.observe(results);
        });
        agent.schedule(INTERVAL_NANOS, () -> runRegularly(agent, prepare, checks));
    }

    /** An exception must not end the member. */
    private List<CheckResult> run(NamedCheck named, Check check) {
        List<Problem> problems;
        try {
            problems = check.run();
        } catch (RuntimeException e) {
            LOG.debug("the health check {} failed", named, e);
            return unknown(named, CheckText.cut(e.toString()));
        }
        if (problems.isEmpty()) {
            return List.of(new Problem(Severity.OK, "", named.passed, "", "").toResult(named));
        }
        return problems.stream()
                .sorted(Comparator.comparing(Problem::severity).reversed())
                .limit(MAX_RESULTS_PER_CHECK)
                .map(problem -> problem.toResult(named))
                .toList();
    }

    private List<CheckResult> unknown(NamedCheck check, String evidence) {
        return List.of(new Problem(
                        Severity.UNKNOWN,
                        facts.name(),
                        "Member " + facts.name() + " has no result for the check " + check + ".",
                        evidence,
                        "Ask again in a few seconds. If the result stays unknown, check the member's disk and CPU.")
                .toResult(check));
    }

    private List<CheckResult> results(NamedCheck check) {
        Outcome last = latest.get(check);
        if (last == null) {
            return unknown(check, "The check has not run since the member started.");
        }
        long age = facts.clock().nanoTime() - last.nanoTime;
        return age <= MAX_AGE_NANOS
                ? last.results
                : unknown(check, "The check last finished " + CheckText.duration(Duration.ofNanos(age)) + " ago.");
    }

    private double level(NamedCheck check) {
        return switch (results(check).getFirst().getSeverity()) {
            case OK -> 0;
            case WARNING -> 1;
            case ERROR -> 2;
            case UNKNOWN, UNRECOGNIZED -> -1;
        };
    }

    /** Responds to a call, without waiting for any other thread. */
    public void list(Call call) {
        CheckListResponse.Builder response =
                CheckListResponse.newBuilder().setMemberId(facts.context().id());
        for (NamedCheck check : NamedCheck.values()) {
            response.addAllResults(results(check));
        }
        CallResponses.send(call, response.build());
    }

    @Override
    public void close() {
        diskAgent.close();
    }
}
