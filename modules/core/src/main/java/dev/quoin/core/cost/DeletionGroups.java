package dev.quoin.core.cost;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A bounded summary of deletions: the largest revisions, and the sums for each directory. Not thread-safe. */
final class DeletionGroups {
    /** Smaller groups are not reported. */
    private static final int MIN_KEYS = 20;

    private static final int REPORTED = 8;
    private static final int MAX_DIRECTORIES = 512;
    private static final Comparator<DeletedKeys> LARGEST_FIRST =
            Comparator.comparingLong(DeletedKeys::keys).reversed();

    private final List<DeletedKeys> largestRevisions = new ArrayList<>();
    private final Map<ByteBuffer, DeletedKeys> directories = new LinkedHashMap<>();

    /** Adds a finished revision to its {@linkplain KeyPrefix prefix}, and to the directories above that. */
    void add(DeletedKeys revision) {
        keepIfLarge(revision);
        byte[] shared = revision.shared();
        int length = KeyPrefix.length(shared, shared.length);
        if (length == 0) {
            addTo(ByteBuffer.wrap(shared, 0, firstWord(shared)), revision);
        }
        for (int end = 2; end <= length; end++) {
            if (shared[end - 1] == '/') {
                addTo(ByteBuffer.wrap(shared, 0, end), revision);
            }
        }
    }

    /** Returns the length of the letters that begin a key without a directory, such as {@code user:17}. */
    private static int firstWord(byte[] key) {
        int end = Math.min(1, key.length);
        while (end < key.length && Character.isLetter(key[end])) {
            end++;
        }
        return end;
    }

    /** Adds the groups of later revisions. */
    void add(DeletionGroups later) {
        later.largestRevisions.forEach(this::keepIfLarge);
        later.directories.forEach(this::addTo);
    }

    private void keepIfLarge(DeletedKeys revision) {
        if (revision.keys() >= MIN_KEYS) {
            largestRevisions.add(revision);
            largestRevisions.sort(LARGEST_FIRST);
            if (largestRevisions.size() > REPORTED) {
                largestRevisions.removeLast();
            }
        }
    }

    private void addTo(ByteBuffer directory, DeletedKeys keys) {
        DeletedKeys sum = directories.get(directory);
        if (sum == null) {
            if (directories.size() == MAX_DIRECTORIES) {
                long[] sizes = directories.values().stream()
                        .mapToLong(DeletedKeys::keys)
                        .toArray();
                Arrays.sort(sizes);
                directories.values().removeIf(each -> each.keys() <= sizes[MAX_DIRECTORIES / 2]);
            }
            sum = new DeletedKeys();
            directories.put(directory, sum);
        }
        sum.add(keys);
    }

    /** Returns the largest revisions and the largest directories. Two of them may describe the same keys. */
    List<DeletedKeys> largest() {
        return Stream.concat(
                        largestRevisions.stream(),
                        directories.values().stream()
                                .filter(sum -> sum.keys() >= MIN_KEYS)
                                .sorted(LARGEST_FIRST)
                                .limit(2 * REPORTED))
                .toList();
    }
}
