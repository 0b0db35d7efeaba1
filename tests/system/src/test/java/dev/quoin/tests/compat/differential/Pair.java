package dev.quoin.tests.compat.differential;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * An etcd member and the server under test, which receive the same requests. They advertise the same URLs and therefore
 * have the same IDs.
 */
final class Pair implements AutoCloseable {

    private static final int STREAMS = 3;

    /**
     * The number of ordered watch streams. On an ordered stream, a progress response proves that all earlier events
     * have arrived. {@link WatchRequests} explains why the last stream gives no such proof.
     */
    private static final int ORDERED_STREAMS = 2;

    /** Matches the status code at the start of an error result. */
    private static final Pattern REFUSED = Pattern.compile("[A-Z_]+: ");

    private static final long TIMEOUT_NANOS = 5_000_000_000L;
    private static final long PAUSE_NANOS = 5_000_000;

    /** Harmless requests that probe for services which a server may not implement. */
    private static final List<EtcdMethods> LATE =
            List.of(EtcdMethods.AUTH_STATUS, EtcdMethods.LOCK_UNLOCK, EtcdMethods.MAINTENANCE_DOWNGRADE);

    private final Side expected;
    private final Side actual;
    private final List<Step> steps = new ArrayList<>();
    private final Set<EtcdMethods> notServed = EnumSet.noneOf(EtcdMethods.class);
    private final Set<Long> compactions = new HashSet<>();

    /**
     * The streams on which etcd no longer reports progress. No progress requests are sent on such a stream until it is
     * reopened.
     */
    private final Set<Integer> silent = new HashSet<>();

    private long compacted = -1;

    Pair(ServerProgram etcd, ServerProgram underTest, UnaryOperator<NodeSpec> settings, Path folder) {
        Ports advertised = Ports.free();
        expected = new Side(spec(etcd, folder.resolve("etcd"), advertised));
        try {
            actual = new Side(settings.apply(spec(underTest, folder.resolve("under-test"), advertised)));
        } catch (RuntimeException | AssertionError e) {
            expected.close();
            throw e;
        }
        for (EtcdMethods late : LATE) {
            if (!actual.serves(late) || !expected.serves(late)) {
                notServed.add(late);
            }
        }
    }

    private static NodeSpec spec(ServerProgram program, Path dataDir, Ports advertised) {
        return NodeSpec.of(program, dataDir)
                .flag("--bcrypt-cost", "4")
                .flag("--advertise-client-urls", advertised.clientUrl())
                .flag("--initial-advertise-peer-urls", advertised.peerUrl())
                .flag("--initial-cluster", "node=" + advertised.peerUrl());
    }

    long head() {
        return expected.revision();
    }

    /** Runs a step on both servers. */
    Optional<Difference> run(Step planned) {
        Step step = planned.at(head());
        if (AcceptedDifference.avoids(step, compactions)
                || AcceptedDifference.rewritesLockKey(step, steps)
                || isNotServed(step.method())) {
            return Optional.empty();
        }
        if (endsWatches(step)) {
            Optional<Difference> events = settle();
            if (events.isPresent()) {
                return events;
            }
        }
        steps.add(step);
        String response = expected.run(step);
        Optional<Difference> difference = compare(step, response);
        if (!REFUSED.matcher(response).lookingAt()) {
            follow(step);
        }
        return difference;
    }

    /**
     * Returns true if the step may end a watch. Pending events must be delivered before such a step runs. If they were
     * still pending, timing would decide which of them the watch receives.
     */
    private static boolean endsWatches(Step step) {
        return step.method() == EtcdMethods.KV_COMPACT
                || step.kind() == Step.Kind.WATCH && ((WatchRequest) step.request()).hasCancelRequest();
    }

    private Optional<Difference> compare(Step step, String response) {
        return compare(AcceptedDifference.without(step, response), AcceptedDifference.without(step, actual.run(step)));
    }

    private boolean isNotServed(EtcdMethods method) {
        return notServed.stream()
                .anyMatch(late -> service(late).equals(service(method))
                        && (!service(method).endsWith("Maintenance") || late == method));
    }

    /** Returns the method's service. The election and lock services count as one. */
    private static String service(EtcdMethods method) {
        String path = method.path();
        return path.substring(0, path.lastIndexOf('/')).replaceFirst("v3(lock|election)pb.*", "lock");
    }

    /**
     * Updates the tracked state after a successful step. If the step created a watch that starts before the compacted
     * revision, the servers cancel that watch asynchronously. This method waits for the cancellation, so that the next
     * step runs after it.
     */
    private void follow(Step step) {
        if (step.kind() == Step.Kind.REOPEN) {
            silent.remove(step.stream());
        }
        if (step.method() == EtcdMethods.KV_COMPACT) {
            long revision = ((CompactionRequest) step.request()).getRevision();
            if (revision <= head()) {
                compacted = Math.max(compacted, revision);
                compactions.add(revision);
            }
        }
        if (step.kind() == Step.Kind.WATCH && startsTooEarly(step.request())) {
            expected.stream(step.stream()).awaitLastGone();
            actual.stream(step.stream()).awaitLastGone();
        }
    }

    private boolean startsTooEarly(Message request) {
        long start = ((WatchRequest) request).getCreateRequest().getStartRevision();
        return start != 0 && start < compacted;
    }

    /** Waits until both servers have delivered all watch events, and compares the events. */
    Optional<Difference> settle() {
        for (int i = 0; i < STREAMS; i++) {
            if (i < ORDERED_STREAMS && !silent.contains(i)) {
                Step ask = Step.onStream(Step.Kind.PROGRESS, i, WatchRequest.getDefaultInstance(), head());
                String response = expected.run(ask);
                if (response.startsWith(WatchStream.NO_PROGRESS)) {
                    silent.add(i);
                }
                Optional<Difference> progress = compare(ask, response);
                if (progress.isPresent()) {
                    return progress;
                }
            }
            long deadline = System.nanoTime() + TIMEOUT_NANOS;
            while (!expected.stream(i).log().equals(actual.stream(i).log()) && System.nanoTime() < deadline) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            Optional<Difference> difference =
                    compare(i, expected.stream(i).log(), actual.stream(i).log());
            if (difference.isPresent()) {
                return difference;
            }
        }
        return Optional.empty();
    }

    private Optional<Difference> compare(int stream, Map<Long, List<String>> first, Map<Long, List<String>> second) {
        TreeSet<Long> watches = new TreeSet<>(first.keySet());
        watches.addAll(second.keySet());
        for (long watch : watches) {
            List<String> left = first.getOrDefault(watch, List.of());
            List<String> right = second.getOrDefault(watch, List.of());
            if (!left.equals(right)) {
                int same = 0;
                while (same < Math.min(left.size(), right.size())
                        && left.get(same).equals(right.get(same))) {
                    same++;
                }
                String what = "stream " + stream + ", watch " + watch + ", from event " + same + " on: ";
                return compare(what + left.subList(same, left.size()), what + right.subList(same, right.size()));
            }
        }
        return Optional.empty();
    }

    private Optional<Difference> compare(String first, String second) {
        return first.equals(second) ? Optional.empty() : Optional.of(new Difference(List.copyOf(steps), first, second));
    }

    @Override
    public void close() {
        expected.close();
        actual.close();
    }
}
