package dev.quoin.tests.cluster.operations;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.tests.cluster.operations.OperatedCluster.Outcome;
import dev.quoin.tests.cluster.operations.Step.Kind;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Records which etcd members serve after each step, and requires at least that service from the cluster under test. */
final class Comparison {
    /** The wait for a service that may never come. If it is too short for a machine, the test only demands less. */
    static final Duration BRIEF = Duration.ofSeconds(8);

    static final Duration TIMEOUT = Duration.ofSeconds(Integer.getInteger("quoin.cluster.patience", 60));

    private static final Duration PAUSE = Duration.ofMillis(400);

    private final Sequence sequence;
    private final Random random;
    private final List<Observation> reference = new ArrayList<>();
    /** The members that serve after the latest run, or none if that run has ended early. */
    private Set<Integer> serving = Set.of();

    private record Observation(Step step, Service service) {}

    Comparison(Sequence sequence) {
        this.sequence = sequence;
        this.random = new Random(sequence.seed());
    }

    /** Runs the sequence on etcd, and drops the steps that etcd refuses. */
    void record(OperatedCluster etcd) {
        List<Machine> machines = etcd.machines();
        Service service = Service.AT_START;
        for (Step step : sequence.steps()) {
            Outcome outcome = etcd.apply(step, service.keys());
            if (outcome == Outcome.UNKNOWN) {
                return;
            }
            if (outcome == Outcome.DONE) {
                // A machine that was not added exits, so wait for that too.
                service = await(
                        machines,
                        BRIEF,
                        now -> now.keys().size()
                                == machines.stream().filter(Machine::isRunning).count());
                reference.add(new Observation(step, service));
            }
        }
        serving = service.keys();
    }

    /** Prepares the cluster of the latest run for another sequence. Returns false if it needs to be replaced. */
    boolean reuse(OperatedCluster cluster) {
        Predicate<Service> isComplete = service -> service.covers(Service.AT_START);
        return cluster.tidy(serving) && isComplete.test(await(cluster.machines(), BRIEF, isComplete));
    }

    /**
     * Repeats the recorded steps, and returns a summary.
     *
     * @throws AssertionError on an undocumented difference
     */
    String replay(OperatedCluster cluster) {
        List<Machine> machines = cluster.machines();
        serving = Set.of();
        Service before = Service.AT_START;
        awaitLinks(machines, before);
        // Updates keep the established connections, so they need no certificate.
        boolean onlyUpdates = true;
        for (int i = 0; i < reference.size(); i++) {
            Observation expected = reference.get(i);
            onlyUpdates &= expected.step.kind() == Kind.UPDATE_SCHEME || expected.step.kind() == Kind.UPDATE_ADDRESS;
            Outcome outcome = cluster.apply(expected.step, before.keys());
            if (outcome == Outcome.UNKNOWN) {
                throw difference(expected, "no response", machines);
            }
            Service wanted = outcome == Outcome.DONE ? expected.service : before;
            Service actual = await(machines, BRIEF, now -> now.covers(wanted));
            if (!actual.covers(wanted)) {
                if (!onlyUpdates && needsMissingCertificate(machines)) {
                    if (hasLinkedMajority(machines)
                            && await(machines, TIMEOUT, now -> !now.keys().isEmpty())
                                    .keys()
                                    .isEmpty()) {
                        throw difference(expected, "no quorum", machines);
                    }
                    return "documented difference (TLS without a certificate) at " + expected.step;
                }
                actual = awaitWithSameLeader(machines, wanted);
            }
            if (!actual.covers(wanted)) {
                throw difference(expected, actual.toString(), machines);
            }
            if (outcome == Outcome.REFUSED) {
                if (allPairs(machines, Machine::canDial)) {
                    throw difference(expected, "refused by a healthy cluster", machines);
                }
                return "refused safely at " + expected.step;
            }
            awaitLateJoin(machines, reference.subList(i, reference.size()));
            awaitLinks(machines, wanted);
            before = wanted;
        }
        serving = before.keys();
        return "served like etcd in " + reference.size() + " steps";
    }

    /**
     * Waits for a new member whose etcd counterpart did not serve within {@link #BRIEF}, but did later. Both programs
     * exit if the membership changes before they have checked their {@code --initial-cluster}.
     */
    private void awaitLateJoin(List<Machine> machines, List<Observation> remaining) {
        Observation current = remaining.getFirst();
        int joiner = current.step.machine();
        Predicate<Service> serves = service -> service.keys().contains(joiner);
        if (current.step.kind() == Kind.JOIN
                && !serves.test(current.service)
                && remaining.stream().map(Observation::service).anyMatch(serves)) {
            await(machines, TIMEOUT, serves.or(_ -> !machines.get(joiner).isRunning()));
        }
    }

    private static boolean canLink(Machine from, Machine to) {
        return from.isRunning()
                && to.isRunning()
                && (from.canDial(to) || (to.canDial(from) && !from.lacksCertificateFor(to)));
    }

    private static List<Machine> members(List<Machine> machines) {
        return machines.stream().filter(machine -> machine.id != 0).toList();
    }

    private static boolean allPairs(List<Machine> machines, BiPredicate<Machine, Machine> test) {
        List<Machine> members = members(machines);
        return members.stream()
                .allMatch(from ->
                        from.isRunning() && members.stream().allMatch(to -> from == to || test.test(from, to)));
    }

    private static boolean hasLinkedMajority(List<Machine> machines) {
        List<Machine> members = members(machines);
        return members.stream()
                .anyMatch(from -> members.stream()
                                .filter(to -> from == to || (canLink(from, to) && canLink(to, from)))
                                .count()
                        > members.size() / 2);
    }

    private static boolean needsMissingCertificate(List<Machine> machines) {
        List<Machine> members = machines.stream().filter(Machine::isRunning).toList();
        return members.stream()
                .anyMatch(from -> members.stream().anyMatch(to -> from != to && from.lacksCertificateFor(to)));
    }

    /**
     * Waits while it moves the leadership toward etcd's leader. If two members cannot reach each other, the service
     * depends on the leader, and the leadership may have to pass through a third member. Lease requests also depend on
     * the leader if RPCs have no reverse connections.
     */
    private Service awaitWithSameLeader(List<Machine> machines, Service wanted) {
        return await(machines, TIMEOUT, now -> {
            boolean dependsOnLeader = !allPairs(machines, Comparison::canLink)
                    || (now.keys().containsAll(wanted.keys())
                            && (sequence.etcdMembers() > 0 || sequence.tls() == Sequence.Tls.AUTOMATIC));
            if (dependsOnLeader && !now.covers(wanted) && now.leader() >= 0 && now.leader() != wanted.leader()) {
                int target = now.keys().contains(wanted.leader())
                        ? wanted.leader()
                        : List.copyOf(now.keys()).get(random.nextInt(now.keys().size()));
                moveLeader(machines.get(now.leader()), machines.get(target));
            }
            return now.covers(wanted);
        });
    }

    private static void moveLeader(Machine from, Machine to) {
        try {
            from.call(
                    EtcdMethods.MAINTENANCE_MOVE_LEADER,
                    MoveLeaderRequest.newBuilder().setTargetID(to.id),
                    Message.class);
        } catch (StatusRuntimeException e) {
            // The next probe shows who leads.
        }
    }

    /** Waits for the links between followers too, because the next step may leave only the established ones. */
    private static void awaitLinks(List<Machine> machines, Service service) {
        List<Machine> members = service.keys().stream()
                .map(machines::get)
                .filter(machine -> machine.spec.program().isQuoin())
                .toList();
        for (Machine from : members) {
            for (Machine to : members) {
                if (from != to && canLink(from, to)) {
                    await(() -> from.hasLinkTo(to), BRIEF, linked -> linked);
                }
            }
        }
    }

    /** Returns the first service that meets the condition, or the last one before the timeout. */
    private static Service await(List<Machine> machines, Duration timeout, Predicate<Service> condition) {
        return await(() -> Service.probe(machines), timeout, condition);
    }

    private static <T> T await(Supplier<T> probe, Duration timeout, Predicate<T> condition) {
        long start = System.nanoTime();
        while (true) {
            T result = probe.get();
            if (condition.test(result) || System.nanoTime() - start > timeout.toNanos()) {
                return result;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private AssertionError difference(Observation expected, String actual, List<Machine> machines) {
        return new AssertionError("after %s, etcd: %s, Quoin: %s%netcd's run: %s%n%s"
                .formatted(
                        expected.step,
                        expected.service,
                        actual,
                        reference,
                        machines.stream().map(Machine::describe).collect(Collectors.joining("\n"))));
    }
}
