package dev.quoin.node.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quoin.core.lease.LeaseTable;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.KeyScan;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.watch.WatchSurvey;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports a lock whose holder does not change, if its queue is long or its waiters give up.
 *
 * <p>In etcd's recipe, each contender puts a key with its lease into one directory, and the oldest key holds the lock.
 * Every other contender then watches the key that precedes its own, so that watch starts at or after the creation of
 * the next key, and the youngest key is not watched. The waiters may be spread over all members, so a few such watches
 * on this member identify a queue, and the stored keys give its length.
 *
 * <p>Clients that register themselves and watch their own keys can look alike. Their keys have values, and they also
 * watch for puts, so a watch counts only if it ignores puts or its key is empty.
 */
final class LockQueueCheck implements Check {
    private static final int MIN_WAITERS = 10;
    private static final int MIN_GIVEN_UP = 3;
    private static final int MIN_LOCAL_WAITERS = 2;

    /** A queue is followed, and an attempt that gave up is counted, for 2 minutes. */
    private static final int REMEMBERED_RUNS = 60;

    private static final Duration MIN_AGE = Duration.ofSeconds(20);

    // These limits bound the work of one run.
    private static final int MAX_KEY_BYTES = 4096;
    private static final int MAX_LOOKUPS = 256;
    private static final int PROBES_PER_DIRECTORY = 4;
    private static final int MAX_SCANNED_KEYS = 20_000;
    private static final int MAX_SCANNED_BYTES = 4 << 20;

    private final MemberFacts facts;
    private final Streaks<Contender> streaks;
    /** The queues of the previous run. They are followed by their keys, because their watches move between members. */
    private Map<Contender, Queue> known = Map.of();

    private long runs;
    private int scannedKeys;
    private int scannedBytes;

    /** A key with a lease. The key has one character for each byte. */
    private record Contender(String key, long lease, long createRevision, boolean isEmpty) {}

    /**
     * The waiters of one holder.
     *
     * @param givenUp the runs in which a waiter has recently removed its key, although its lease lives on
     * @param watchedRun the last run in which a watch on this member showed a waiter
     * @param mostWatches the highest number of such watches in one run
     */
    private record Queue(
            String directory, Set<Contender> waiters, List<Long> givenUp, long watchedRun, int mostWatches) {
        boolean isStarving() {
            return givenUp.size() >= MIN_GIVEN_UP
                    || (waiters.size() >= MIN_WAITERS && mostWatches >= MIN_LOCAL_WAITERS);
        }
    }

    LockQueueCheck(MemberFacts facts) {
        this.facts = facts;
        this.streaks = new Streaks<>(facts.clock());
    }

    @Override
    public List<Problem> run() {
        Map<String, List<WatchSurvey.KeyWatch>> directories = new TreeMap<>();
        for (WatchSurvey.KeyWatch watch : facts.watches().last().keyWatches()) {
            if (watch.range().from().length <= MAX_KEY_BYTES) {
                String key = text(watch.range().from());
                directories
                        .computeIfAbsent(key.substring(0, key.lastIndexOf('/') + 1), _ -> new ArrayList<>())
                        .add(watch);
            }
        }
        runs++;
        directories.remove("");
        known.values().forEach(queue -> directories.putIfAbsent(queue.directory, List.of()));
        known = directories.isEmpty() ? Map.of() : queues(directories);
        List<Problem> problems = new ArrayList<>();
        streaks.update(known.keySet()).forEach((holder, age) -> {
            Queue queue = Objects.requireNonNull(known.get(holder));
            if (age.compareTo(MIN_AGE) >= 0 && queue.isStarving()) {
                problems.add(problem(holder, queue, age));
            }
        });
        return problems;
    }

    /** Returns the queues by their holders. The directories with the most watches are examined first. */
    private Map<Contender, Queue> queues(Map<String, List<WatchSurvey.KeyWatch>> directories) {
        Map<Contender, Queue> queues = new LinkedHashMap<>();
        Set<String> followed = known.values().stream().map(Queue::directory).collect(Collectors.toSet());
        scannedKeys = 0;
        scannedBytes = 0;
        try (StoreView view = facts.store().openView()) {
            directories.entrySet().stream()
                    .sorted(Comparator.comparingInt(
                            directory -> -directory.getValue().size()))
                    .limit(MAX_LOOKUPS / PROBES_PER_DIRECTORY)
                    .filter(directory -> followed.contains(directory.getKey()) || mayWait(view, directory.getValue()))
                    .forEachOrdered(directory -> {
                        List<Contender> keys = contenders(view, directory.getKey());
                        // The key of an election has a value, and its leader is meant to stay.
                        if (!keys.isEmpty() && keys.getFirst().isEmpty) {
                            follow(view, directory.getKey(), keys, awaited(keys, directory.getValue()))
                                    .ifPresent(queue -> queues.put(keys.getFirst(), queue));
                        }
                    });
        }
        return queues;
    }

    /** Returns the queue behind the first key, if a watch has recently shown that the keys form one. */
    private Optional<Queue> follow(StoreView view, String directory, List<Contender> keys, int watches) {
        Queue before =
                known.getOrDefault(keys.getFirst(), new Queue(directory, Set.of(), List.of(), Long.MIN_VALUE, 0));
        long watchedRun = watches > 0 ? runs : before.watchedRun;
        if (watchedRun < runs - REMEMBERED_RUNS) {
            return Optional.empty();
        }
        Set<Contender> waiters = Set.copyOf(keys.subList(1, keys.size()));
        // The lease of a waiter that was restarted ends with its key.
        List<Long> givenUp = Stream.concat(
                        before.givenUp.stream().filter(run -> run >= runs - REMEMBERED_RUNS),
                        before.waiters.stream()
                                .filter(waiter -> !waiters.contains(waiter))
                                .limit(MAX_LOOKUPS)
                                .filter(waiter -> LeaseTable.exists(view, waiter.lease))
                                .map(_ -> runs))
                .toList();
        return Optional.of(new Queue(directory, waiters, givenUp, watchedRun, Math.max(watches, before.mostWatches)));
    }

    /** Samples the watches, so that the directories of other programs are not scanned. */
    private static boolean mayWait(StoreView view, List<WatchSurvey.KeyWatch> watches) {
        return watches.stream().limit(PROBES_PER_DIRECTORY).anyMatch(watch -> {
            ByteBuffer stored = view.head(watch.range().from());
            return stored != null && mayWaitFor(watch, contender(new KvRecord().read(stored)));
        });
    }

    private static boolean mayWaitFor(WatchSurvey.KeyWatch watch, Contender watched) {
        return watched.lease != 0 && (watch.onlyDeletions() || watched.isEmpty);
    }

    /** Returns the keys with leases, oldest first, or none if the scan exceeds its limits and may miss the holder. */
    private List<Contender> contenders(StoreView view, String directory) {
        List<Contender> keys = new ArrayList<>();
        KvRecord record = new KvRecord();
        try (KeyScan scan =
                view.outlines(KeyRange.ofPrefix(directory.getBytes(ISO_8859_1)), view.revision(), false, true)) {
            while (scan.next()) {
                if (++scannedKeys > MAX_SCANNED_KEYS || scannedBytes > MAX_SCANNED_BYTES) {
                    return List.of();
                }
                scannedBytes += scan.record().remaining();
                if (record.read(scan.record()).lease() != 0) {
                    keys.add(contender(record));
                }
            }
        }
        keys.sort(Comparator.comparingLong(Contender::createRevision));
        return List.copyOf(keys);
    }

    private static Contender contender(KvRecord record) {
        boolean isEmpty = record.bytesWithValue() == record.bytesWithoutValue();
        return new Contender(text(record.key()), record.lease(), record.createRevision(), isEmpty);
    }

    /** Returns the number of keys for which a successor waits, or 0 if the watches do not fit a queue. */
    private static int awaited(List<Contender> keys, List<WatchSurvey.KeyWatch> watches) {
        Map<String, Integer> places = new HashMap<>();
        keys.forEach(key -> places.put(key.key, places.size()));
        Set<Integer> awaited = new HashSet<>();
        int others = 0;
        for (WatchSurvey.KeyWatch watch : watches) {
            Integer place = places.get(text(watch.range().from()));
            if (place == null) {
                continue;
            }
            if (place == keys.size() - 1) {
                return 0;
            }
            if (mayWaitFor(watch, keys.get(place)) && watch.startRevision() >= keys.get(place + 1).createRevision) {
                awaited.add(place);
            } else {
                others++;
            }
        }
        return awaited.size() > others ? awaited.size() : 0;
    }

    private Problem problem(Contender holder, Queue queue, Duration age) {
        String directory = CheckText.key(queue.directory.getBytes(ISO_8859_1));
        String lease = Long.toHexString(holder.lease);
        return Problem.warning(
                directory,
                "The holder of the lock " + directory + " does not release it.",
                "The holder has the key " + CheckText.key(holder.key.getBytes(ISO_8859_1)) + " with lease " + lease
                        + ", and has held it for at least " + CheckText.duration(age) + ". Clients that wait: "
                        + queue.waiters.size() + ". Attempts that gave up: " + queue.givenUp.size() + "."
                        + facts.costs()
                                .leaseOwner(holder.lease)
                                .map(owner ->
                                        " The lease belongs to " + CheckText.client(owner.user(), owner.client()) + ".")
                                .orElse(""),
                "If the lock selects one active replica, this is normal. If the holder hangs, stop that program: the next client gets the lock when the lease"
                        + " expires. Do not revoke the lease while the holder may still be working.");
    }

    private static String text(byte[] key) {
        return new String(key, ISO_8859_1);
    }
}
