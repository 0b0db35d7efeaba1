package dev.quoin.embedded;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A cluster whose members run in this process, each with its own address and data. A process can run any number of
 * clusters.
 *
 * <pre>{@code
 * try (QuoinCluster cluster = QuoinCluster.builder().members(3).start()) {
 *     client = Client.builder().endpoints(cluster.endpoints()).build();
 *     cluster.leader().kill();
 * }
 * }</pre>
 *
 * <p>This class is thread-safe.
 */
public final class QuoinCluster implements AutoCloseable {
    private static final Duration LOOK_AGAIN = Duration.ofMillis(5);

    private final String name;
    private final List<QuoinServer> members;
    private final Duration patience;
    private final Runnable whenClosed;
    private final AtomicBoolean closed = new AtomicBoolean();

    private QuoinCluster(String name, List<QuoinServer> members, Duration patience, Runnable whenClosed) {
        this.name = name;
        this.members = List.copyOf(members);
        this.patience = patience;
        this.whenClosed = whenClosed;
    }

    /** Returns a builder for a cluster, which has three members by default. */
    public static Builder builder() {
        return new Builder();
    }

    /** Builds a cluster. */
    public static final class Builder extends NodeBuilder<Builder> {
        private String name = "quoin";
        private String prefix = "m";
        private int members = 3;
        private List<Integer> clientPorts = List.of();

        private Builder() {}

        @Override
        Builder self() {
            return this;
        }

        /** Sets the number of members. */
        public Builder members(int count) {
            if (count < 1) {
                throw new IllegalArgumentException("a cluster needs at least one member, not " + count);
            }
            members = count;
            return this;
        }

        /** Sets the cluster's name, which is its initial cluster token. */
        public Builder name(String token) {
            name = token;
            return this;
        }

        /** Sets the prefix of the member names. The default is {@code m}. Members are numbered from 1. */
        public Builder memberPrefix(String beginning) {
            prefix = beginning;
            return this;
        }

        /** Sets the client ports in member order. A member whose port is omitted or 0 gets a free port. */
        public Builder clientPorts(Integer... ports) {
            clientPorts = List.of(ports);
            return this;
        }

        /** Creates the cluster without starting it. */
        public QuoinCluster build() {
            DataRoot folder = DataRoot.of(dataFolder);
            List<Integer> ports = new ArrayList<>();
            for (int i = 0; i < members; i++) {
                ports.add(Ports.of(i < clientPorts.size() ? clientPorts.get(i) : 0));
            }
            List<MemberPlan> plans = MemberPlan.cluster(this, name, prefix, ports, folder.path());
            Set<Integer> taken = new HashSet<>(ports);
            plans.forEach(
                    plan -> taken.add(Objects.requireNonNull(plan.peerUrl()).getPort()));
            List<QuoinServer> servers =
                    plans.stream().map(plan -> new QuoinServer(plan, () -> {})).toList();
            return new QuoinCluster(name, servers, patience, () -> {
                Ports.release(taken);
                folder.remove();
            });
        }

        /**
         * Creates and starts the cluster.
         *
         * @throws QuoinException if the cluster fails to start
         */
        public QuoinCluster start() {
            QuoinCluster cluster = build();
            try {
                return cluster.start();
            } catch (RuntimeException e) {
                cluster.close();
                throw e;
            }
        }
    }

    /**
     * Starts all members that are not running, and waits until they serve clients.
     *
     * @throws QuoinException if a member fails to start
     */
    public QuoinCluster start() {
        forAll(QuoinServer::start);
        return this;
    }

    /** Stops all members gracefully. */
    public void stop() {
        forAll(QuoinServer::stop);
    }

    /** Stops all members and starts them again with the same addresses and data. */
    public void restart() {
        stop();
        start();
    }

    /**
     * Stops all members, waits for the given delay, and starts them again with the same addresses and data.
     *
     * @throws InterruptedException if the wait is interrupted, in which case the members stay stopped
     */
    public void restart(long delay, TimeUnit unit) throws InterruptedException {
        stop();
        unit.sleep(delay);
        start();
    }

    /**
     * Runs a step on all members concurrently. Starting the members one at a time would block, because a start waits
     * until the member serves clients, and that requires a running majority.
     */
    private void forAll(Consumer<QuoinServer> step) {
        List<CompletableFuture<Void>> steps = members.stream()
                .map(member -> CompletableFuture.runAsync(
                        () -> step.accept(member),
                        task -> Thread.ofPlatform()
                                .name("quoin-" + member.name())
                                .daemon()
                                .start(task)))
                .toList();
        try {
            CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new)).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof QuoinException refused ? refused : e;
        }
    }

    /** Returns the cluster's name, which is its initial cluster token. */
    public String name() {
        return name;
    }

    /** Returns all members in order, including those that are not running. */
    public List<QuoinServer> members() {
        return members;
    }

    /** Returns the member at the given zero-based index. */
    public QuoinServer member(int place) {
        return members.get(place);
    }

    /** Returns the members' client URLs. */
    public List<URI> endpoints() {
        return members.stream().map(QuoinServer::clientUrl).toList();
    }

    /** Returns the members' peer URLs. */
    public List<URI> peerEndpoints() {
        return members.stream()
                .map(member -> Objects.requireNonNull(member.peerUrl()))
                .toList();
    }

    /** Returns {@link #name()}, under the name that jetcd's test cluster uses. */
    public String clusterName() {
        return name();
    }

    /** Returns {@link #endpoints()}, under the name that jetcd's test cluster uses. */
    public List<URI> clientEndpoints() {
        return endpoints();
    }

    /** Returns {@link #members()}, under the name that jetcd's test cluster uses. */
    public List<QuoinServer> containers() {
        return members();
    }

    /** Returns the current state of each member. */
    public List<MemberState> states() {
        return members.stream().map(QuoinServer::state).toList();
    }

    /**
     * Returns the leader, waiting for an election if necessary. If two members both consider themselves the leader,
     * returns the one with the higher term.
     *
     * @throws QuoinException if no leader is elected in time
     */
    public QuoinServer leader() {
        return leaderBeside();
    }

    /**
     * Waits until a member other than the given ones is the leader, and returns it. Use this after a partition, because
     * an isolated leader still considers itself the leader for a while.
     *
     * @throws QuoinException if no other member becomes the leader in time
     */
    public QuoinServer leaderBeside(QuoinServer... others) {
        List<QuoinServer> candidates = new ArrayList<>(members);
        candidates.removeAll(List.of(others));
        long end = System.nanoTime() + patience.toNanos();
        do {
            QuoinServer found = null;
            long term = 0;
            for (QuoinServer member : candidates) {
                MemberState state = member.state();
                if (state.leads() && state.life() == MemberState.Life.RUNNING && state.term() > term) {
                    found = member;
                    term = state.term();
                }
            }
            if (found != null) {
                return found;
            }
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
        } while (System.nanoTime() - end < 0);
        throw new QuoinException("no leader was elected within " + patience.toSeconds() + " s: " + states());
    }

    /**
     * Waits until all running members know the same leader. Use this after {@link #heal()}, because a write through a
     * member that has not yet learned of the new leader can time out.
     *
     * @throws QuoinException if the members do not agree in time
     */
    public void awaitCommonLeader() {
        long end = System.nanoTime() + patience.toNanos();
        do {
            List<Long> leaders = states().stream()
                    .filter(state -> state.life() == MemberState.Life.RUNNING)
                    .map(MemberState::leaderId)
                    .distinct()
                    .toList();
            if (leaders.size() == 1 && leaders.getFirst() != 0) {
                return;
            }
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
        } while (System.nanoTime() - end < 0);
        throw new QuoinException(
                "the members did not agree on a leader within " + patience.toSeconds() + " s: " + states());
    }

    /**
     * Kills the leader and waits until another member takes over.
     *
     * @return the killed member, which can be started again
     * @throws IllegalStateException if the cluster has fewer than three members, so that none could take over
     */
    public QuoinServer killLeader() {
        if (members.size() < 3) {
            throw new IllegalStateException("no other member can become leader in a cluster of " + members.size()
                    + ": kill the member instead");
        }
        QuoinServer leader = leader();
        leader.kill();
        leaderBeside(leader);
        return leader;
    }

    /**
     * Partitions the given members from the rest of the cluster. The given members can still reach each other, and
     * clients can still reach all members.
     */
    public void isolate(QuoinServer... side) {
        List<QuoinServer> cut = List.of(side);
        List<QuoinServer> rest = new ArrayList<>(members);
        rest.removeAll(cut);
        for (QuoinServer one : cut) {
            for (QuoinServer other : rest) {
                one.faults().cut(other.state().memberId());
                other.faults().cut(one.state().memberId());
            }
        }
    }

    /** Removes all partitions, pauses and disk delays. Stopped members stay stopped. */
    public void heal() {
        for (QuoinServer member : members) {
            member.reconnect();
            member.resume();
            member.slowDisk(Duration.ZERO);
        }
    }

    /** Stops all members permanently, and deletes their data unless a data directory was set. */
    @Override
    public void close() {
        if (!closed.getAndSet(true)) {
            forAll(QuoinServer::close);
            whenClosed.run();
        }
    }
}
