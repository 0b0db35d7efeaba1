package dev.quoin.tests.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.MemberUpdateRequest;
import dev.quoin.tests.cluster.operations.Machine.Url;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Applies an operator's steps to three members and a spare machine. */
final class OperatedCluster implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final List<Machine> machines = new ArrayList<>();
    private final Iterator<Machine> unused;
    private final Duration timeout;

    enum Outcome {
        DONE,
        /** The step does not apply, or the cluster has rejected it to protect its quorum. */
        REFUSED,
        /** A membership change has neither succeeded nor been rejected. */
        UNKNOWN
    }

    /** @param timeout how long the operator repeats a membership change */
    OperatedCluster(
            IntFunction<ServerProgram> programs,
            Sequence.Tls tls,
            Path directory,
            Path certificates,
            Duration timeout) {
        this.timeout = timeout;
        unused = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> new Machine("m" + i, programs.apply(i), directory, tls, certificates))
                .iterator();
        while (machines.size() <= Sequence.SPARE) {
            machines.add(unused.next());
        }
    }

    List<Machine> machines() {
        return machines;
    }

    void start() {
        List<Machine> founders = machines.subList(0, Sequence.FOUNDERS);
        founders.forEach(machine -> start(machine, founders, "new"));
        for (Machine machine : founders) {
            machine.id = Poll.untilSuccess("the first start", START_TIMEOUT, () -> {
                long id = idOf(machine.registered, machine);
                assertThat(id).isNotZero();
                return id;
            });
        }
    }

    private static void start(Machine machine, List<Machine> members, String state) {
        String cluster = members.stream()
                .map(member -> member.spec.name() + "=" + member.registered)
                .collect(Collectors.joining(","));
        machine.spec.flag("--initial-cluster", cluster).flag("--initial-cluster-state", state);
        machine.start();
    }

    /**
     * Opens the firewalls, corrects the URLs, and replaces the spare machine. Returns true if that leaves three members
     * that can dial each other.
     */
    boolean tidy(Set<Integer> serving) {
        List<Machine> members =
                machines.stream().filter(machine -> machine.id != 0).toList();
        if (serving.isEmpty()
                || members.size() != Sequence.FOUNDERS
                || !members.stream().allMatch(Machine::isRunning)) {
            return false;
        }
        Machine via = machines.get(serving.iterator().next());
        for (Machine member : members) {
            member.unblock();
            update(member, member.actual, via);
        }
        machines.stream().filter(machine -> machine.id == 0).forEach(Machine::close);
        machines.retainAll(members);
        machines.add(unused.next());
        return members.stream().allMatch(from -> members.stream().allMatch(from::canDial));
    }

    /** Applies a step. A membership change goes through another machine of those that serve. */
    Outcome apply(Step step, Set<Integer> serving) {
        Machine machine = machines.get(step.machine());
        Machine via = serving.stream()
                .sorted()
                .filter(i -> i != step.machine())
                .map(machines::get)
                .findFirst()
                .orElse(null);
        boolean applies = switch (step.kind()) {
            case UPDATE_ADDRESS, UPDATE_SCHEME, REMOVE -> via != null && machine.id != 0;
            case ADD -> via != null && machine.id == 0;
            case JOIN -> !serving.contains(step.machine());
            case RESTART_WITH_ADDRESS, RESTART_WITH_SCHEME, RESTART_WITH_NAME, CRASH_AND_RESTART -> machine.id != 0;
            case BLOCK_NEW, BLOCK_ALL, UNBLOCK -> true;
        };
        return applies ? apply(step.kind(), machine, via, serving.contains(step.machine())) : Outcome.REFUSED;
    }

    /** Kills a member that does not serve, because etcd ignores SIGTERM while it waits for a quorum at startup. */
    private Outcome apply(Step.Kind kind, Machine machine, Machine via, boolean serves) {
        return switch (kind) {
            case UPDATE_ADDRESS -> update(machine, machine.registered.withOtherAddress(), via);
            case UPDATE_SCHEME -> update(machine, machine.registered.withOtherScheme(), via);
            case ADD -> add(machine, via);
            case REMOVE -> remove(machine, via);
            case JOIN -> locally(() -> join(machine));
            case RESTART_WITH_ADDRESS -> locally(() -> machine.restart(machine.actual.withOtherAddress(), serves));
            case RESTART_WITH_SCHEME -> locally(() -> machine.restart(machine.actual.withOtherScheme(), serves));
            case RESTART_WITH_NAME ->
                locally(() -> {
                    machine.spec.flag("--name", machine.spec.name() + "x");
                    machine.restart(machine.actual, serves);
                });
            case CRASH_AND_RESTART -> locally(() -> machine.restart(machine.actual, false));
            case BLOCK_NEW -> locally(() -> machine.block(false));
            case BLOCK_ALL -> locally(() -> machine.block(true));
            case UNBLOCK -> locally(machine::unblock);
        };
    }

    private static Outcome locally(Runnable action) {
        action.run();
        return Outcome.DONE;
    }

    private void join(Machine machine) {
        machine.close();
        start(
                machine,
                machines.stream()
                        .filter(other -> other == machine || other.id != 0)
                        .toList(),
                "existing");
    }

    private Outcome update(Machine machine, Url url, Machine via) {
        var request = MemberUpdateRequest.newBuilder().setID(machine.id).addPeerURLs(url.toString());
        Outcome outcome = change(via, EtcdMethods.MEMBER_UPDATE, request, () -> idOf(url, via) != 0);
        if (outcome == Outcome.DONE) {
            machine.registered = url;
        }
        return outcome;
    }

    private Outcome add(Machine machine, Machine via) {
        var request = MemberAddRequest.newBuilder().addPeerURLs(machine.registered.toString());
        return change(via, EtcdMethods.MEMBER_ADD, request, () -> {
            machine.id = idOf(machine.registered, via);
            return machine.id != 0;
        });
    }

    private Outcome remove(Machine machine, Machine via) {
        var request = MemberRemoveRequest.newBuilder().setID(machine.id);
        Outcome outcome = change(via, EtcdMethods.MEMBER_REMOVE, request, () -> idOf(machine.registered, via) == 0);
        if (outcome == Outcome.DONE) {
            machine.id = 0;
        }
        return outcome;
    }

    /** Repeats a change, because a cluster rejects some changes until its members have been connected for 5 s. */
    private Outcome change(Machine via, EtcdMethods method, Message.Builder request, BooleanSupplier isApplied) {
        try {
            return Poll.untilSuccess(method.name(), timeout, () -> {
                while (!isApplied.getAsBoolean()) {
                    via.call(method, request, Message.class);
                }
                return Outcome.DONE;
            });
        } catch (AssertionError e) {
            boolean refused = e.getCause() instanceof StatusRuntimeException error
                    && error.getMessage().matches(".*(unhealthy cluster|not enough started members).*");
            return refused ? Outcome.REFUSED : Outcome.UNKNOWN;
        }
    }

    private static long idOf(Url url, Machine via) {
        return via
                .call(EtcdMethods.MEMBER_LIST, MemberListRequest.newBuilder(), MemberListResponse.class)
                .getMembersList()
                .stream()
                .filter(member -> member.getPeerURLsList().contains(url.toString()))
                .mapToLong(Member::getID)
                .findFirst()
                .orElse(0);
    }

    @Override
    public void close() {
        machines.forEach(Machine::close);
    }
}
