package dev.quoin.tests.cluster.operations;

import dev.quoin.tests.cluster.operations.Step.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The usual procedures of operators, with omitted and reordered steps.
 *
 * @param etcdMembers the number of machines that still run etcd in the cluster under test
 */
record Sequence(long seed, Tls tls, int etcdMembers, List<Step> steps) {
    static final int FOUNDERS = 3;
    static final int SPARE = FOUNDERS;

    private static final int MIN_STEPS = 3;
    private static final int GROUP_SIZE = 5;

    /** The handshakes of automatic TLS take the most CPU time, so it is the rarest. */
    private static final List<Tls> TLS_ROTATION =
            List.of(Tls.PREPARED, Tls.NONE, Tls.MUTUAL, Tls.NONE, Tls.PREPARED, Tls.MUTUAL, Tls.AUTOMATIC);

    /** The peer TLS configuration at the start. */
    enum Tls {
        /** A member gets its certificate when it first restarts with {@code https}. */
        NONE,
        /** All members have certificates, but use {@code http}. */
        PREPARED,
        MUTUAL,
        AUTOMATIC
    }

    static Sequence generate(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Step> steps = new ArrayList<>();
        while (steps.size() < MIN_STEPS) {
            procedure(random).filter(step -> random.nextInt(5) > 0).forEach(steps::add);
        }
        for (int swaps = random.nextInt(3); swaps > 0; swaps--) {
            int first = random.nextInt(steps.size() - 1);
            Collections.swap(steps, first, first + 1);
        }
        long group = seed / GROUP_SIZE;
        Tls tls = TLS_ROTATION.get(Math.floorMod(group, TLS_ROTATION.size()));
        int etcdMembers = group % 4 == 1 ? new SplittableRandom(group).nextInt(1, FOUNDERS) : 0;
        return new Sequence(seed, tls, etcdMembers, List.copyOf(steps));
    }

    /** Returns a number that is the same for sequences that may run on one cluster, one after the other. */
    long group() {
        return seed / GROUP_SIZE;
    }

    private static Stream<Step> procedure(SplittableRandom random) {
        int machine = random.nextInt(FOUNDERS);
        return switch (random.nextInt(10)) {
            case 0 -> on(machine, Kind.UPDATE_ADDRESS, Kind.RESTART_WITH_ADDRESS);
            case 1 -> on(machine, Kind.UPDATE_SCHEME, Kind.RESTART_WITH_SCHEME);
            case 2 -> onAll(random, Kind.UPDATE_ADDRESS, Kind.RESTART_WITH_ADDRESS);
            case 3 -> onAll(random, Kind.UPDATE_SCHEME, Kind.RESTART_WITH_SCHEME);
            case 4 -> on(machine, Kind.UPDATE_ADDRESS, Kind.UPDATE_ADDRESS);
            case 5 -> on(machine, Kind.RESTART_WITH_NAME);
            case 6 -> Stream.concat(on(machine, Kind.REMOVE), on(SPARE, Kind.ADD, Kind.JOIN));
            case 7 -> Stream.concat(on(SPARE, Kind.ADD, Kind.JOIN), on(machine, Kind.REMOVE));
            case 8 -> on(random.nextInt(SPARE + 1), Kind.BLOCK_ALL);
            default ->
                Stream.of(
                        new Step(Kind.BLOCK_NEW, machine),
                        new Step(Kind.CRASH_AND_RESTART, random.nextInt(FOUNDERS)),
                        new Step(Kind.UNBLOCK, machine));
        };
    }

    /** Changes one member after the other, or makes all updates before the first restart. */
    private static Stream<Step> onAll(SplittableRandom random, Kind update, Kind restart) {
        Stream<Step> steps = IntStream.range(0, FOUNDERS).boxed().flatMap(machine -> on(machine, update, restart));
        return random.nextBoolean() ? steps : steps.sorted(Comparator.comparing(step -> step.kind() == restart));
    }

    private static Stream<Step> on(int machine, Kind... kinds) {
        return Stream.of(kinds).map(kind -> new Step(kind, machine));
    }
}
