package dev.quoin.core.quota;

import com.google.protobuf.ByteString;
import dev.quoin.core.store.Keys;
import dev.quoin.protocol.quota.PrefixSize;
import dev.quoin.protocol.quota.UsageResponse;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Finds the largest and the fastest growing prefixes at every depth, in one pass over versions in key order.
 *
 * <p>The keys under a prefix are adjacent, so its sums are final once a key without it arrives. Memory therefore holds
 * only the prefixes of the current key and the leaders so far, and the results are exact. Used by one thread.
 */
final class PrefixSizes {
    /** Bounds the length of a name below the root, and thereby the number of open prefixes. */
    private static final int MAX_NAME_BYTES = 256;

    private final Node root;
    /** The prefixes of the current key, longest first. */
    private final Deque<Node> open = new ArrayDeque<>();

    private final List<Ranking> rankings;

    private static final class Node {
        final byte[] name;
        /** True if the node represents one key, and not for all keys that begin with its name. */
        final boolean isKey;

        long keys;
        long live;
        long history;
        long added;
        long recent;
        long children;
        boolean hasOwnVersions;

        Node(byte[] name, boolean isKey) {
            this.name = name;
            this.isKey = isKey;
        }

        boolean contains(byte[] key) {
            return isKey ? Arrays.equals(key, name) : Keys.startsWith(key, name);
        }

        PrefixSize size() {
            return PrefixSize.newBuilder()
                    .setPrefix(ByteString.copyFrom(name))
                    .setKeys(keys)
                    .setLiveBytes(live)
                    .setHistoryBytes(history)
                    .setAddedBytes(added)
                    .setRecentBytes(recent)
                    .build();
        }
    }

    /** The leaders by one figure. Shorter names win a tie, so that a leader's enclosing prefixes are leaders too. */
    private static final class Ranking {
        private final ToLongFunction<Node> figure;
        private final Comparator<Node> order;
        private final PriorityQueue<Node> leaders;
        private final int limit;

        Ranking(ToLongFunction<Node> figure, int limit) {
            this.figure = figure;
            this.order = Comparator.comparingLong(figure).thenComparingInt(node -> -node.name.length);
            this.leaders = new PriorityQueue<>(order);
            this.limit = limit;
        }

        void offer(Node node) {
            if (figure.applyAsLong(node) > 0
                    && (leaders.size() < limit || order.compare(node, leaders.element()) > 0)) {
                leaders.add(node);
                if (leaders.size() > limit) {
                    leaders.remove();
                }
            }
        }
    }

    /** Creates sums for the keys with a prefix, which keep {@code limit} leaders for each figure. */
    PrefixSizes(byte[] prefix, int limit) {
        root = new Node(prefix, false);
        open.push(root);
        rankings = Stream.<ToLongFunction<Node>>of(
                        node -> node.live + node.history, node -> node.added, node -> node.recent)
                .map(figure -> new Ranking(figure, limit))
                .toList();
    }

    /** Adds a version. Its key must have the prefix, and must not precede the previous one. */
    void add(byte[] key, long bytes, boolean isLive, boolean isAdded, boolean isRecent) {
        while (!open.element().contains(key)) {
            closeLongest();
        }
        int end = Math.min(key.length, root.name.length + MAX_NAME_BYTES);
        for (int length = open.element().name.length + 1; length <= end; length++) {
            // A leading slash separates nothing.
            boolean isDirectory = key[length - 1] == '/' && length > 1;
            if (isDirectory || length == end) {
                boolean isCut = length == root.name.length + MAX_NAME_BYTES;
                open.push(new Node(Arrays.copyOf(key, length), !isDirectory && !isCut));
            }
        }
        Node node = open.element();
        node.hasOwnVersions = true;
        node.keys += isLive ? 1 : 0;
        node.live += isLive ? bytes : 0;
        node.history += isLive ? 0 : bytes;
        node.added += isAdded ? bytes : 0;
        node.recent += isRecent ? bytes : 0;
    }

    private void closeLongest() {
        Node node = open.pop();
        Node parent = open.element();
        parent.children++;
        parent.keys += node.keys;
        parent.live += node.live;
        parent.history += node.history;
        parent.added += node.added;
        parent.recent += node.recent;
        if (node.hasOwnVersions || node.children > 1) {
            for (Ranking ranking : rankings) {
                ranking.offer(node);
            }
        }
    }

    /** Returns the total and the leaders. No version may be added afterwards. */
    UsageResponse.Builder finish() {
        while (open.size() > 1) {
            closeLongest();
        }
        return UsageResponse.newBuilder()
                .setTotal(root.size())
                .addAllPrefixes(rankings.stream()
                        .flatMap(ranking -> ranking.leaders.stream())
                        .distinct()
                        .sorted((a, b) -> Arrays.compareUnsigned(a.name, b.name))
                        .map(Node::size)
                        .toList());
    }
}
