package dev.quoin.core.response;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A queue whose items belong to nested groups, which share the turns. Not thread-safe.
 *
 * <p>Among the subgroups of a group, every second turn goes to the lightest one, and the other turns go round. A rare
 * item therefore passes a flood, however many groups the flood fills, and no group starves. The items of an innermost
 * group keep their order. A group exists only while it has items, so the items bound the state.
 *
 * <p>A group's weight is its number of items, but at most 4 times the weight of its lightest subgroup. A rare subgroup
 * is therefore found even if a sibling is flooded.
 *
 * @param <T> the type of the items
 */
public final class FairQueue<T> {
    /** The estimated heap size of an item or a group. */
    public static final int NODE_BYTES = 400;

    private static final int LEVEL_FACTOR = 4;

    private final Node<T> root = new Node<>(null, 0, 0, null);
    private long created;
    private int nodes;

    /** An item's place in the queue, or a group. */
    public static final class Node<T> {
        private static final Comparator<Node<?>> BY_SIZE =
                Comparator.<Node<?>>comparingInt(node -> node.size).thenComparingLong(node -> node.order);
        private static final Comparator<Node<?>> BY_WEIGHT =
                Comparator.<Node<?>>comparingInt(node -> node.weight).thenComparing(BY_SIZE);

        private final @Nullable Node<T> parent;
        private final long key;
        private final long order;
        private final @Nullable T item;
        /** The child that had its last turn the longest time ago comes first. */
        private final SequencedMap<Long, Node<T>> children = LinkedHashMap.newLinkedHashMap(1);
        /** Invariant: a child is outside these two sets while its size changes. */
        private final NavigableSet<Node<T>> bySize = new TreeSet<>(BY_SIZE);

        private final NavigableSet<Node<T>> byWeight = new TreeSet<>(BY_WEIGHT);

        private int size;
        private int weight;
        private boolean goesRoundNext;

        private Node(@Nullable Node<T> parent, long key, long order, @Nullable T item) {
            this.parent = parent;
            this.key = key;
            this.order = order;
            this.item = item;
        }

        /** Returns false after the item has left the queue. */
        public boolean isQueued() {
            return size > 0;
        }
    }

    /**
     * Adds an item, and returns its place.
     *
     * @param groups identifies the item's groups from the outermost to the innermost, for example by hash codes
     */
    public Node<T> add(List<Integer> groups, T item) {
        Node<T> group = root;
        for (int id : groups) {
            long key = Integer.toUnsignedLong(id);
            Node<T> child = group.children.get(key);
            group = child == null ? addChild(group, key, null) : child;
        }
        // Items have negative keys, which no group has.
        Node<T> place = addChild(group, -1 - created, item);
        resize(place, 1);
        return place;
    }

    private Node<T> addChild(Node<T> parent, long key, @Nullable T item) {
        Node<T> child = new Node<>(parent, key, created++, item);
        parent.children.put(key, child);
        nodes++;
        return child;
    }

    private void resize(Node<T> place, int change) {
        for (Node<T> node = place; node.parent != null; node = node.parent) {
            node.parent.bySize.remove(node);
            node.parent.byWeight.remove(node);
            node.size += change;
            if (node.size > 0) {
                Node<T> lightest = node.item == null ? node.byWeight.first() : node;
                node.weight = lightest.item == null ? Math.min(node.size, LEVEL_FACTOR * lightest.weight) : node.size;
                node.parent.byWeight.add(node);
                node.parent.bySize.add(node);
            } else {
                node.parent.children.remove(node.key);
                nodes--;
            }
        }
        root.size += change;
    }

    /** Removes and returns the item whose turn it is. The queue must not be empty. */
    public T removeNext() {
        Node<T> node = root;
        while (node.item == null) {
            Node<T> child = node.goesRoundNext ? node.children.firstEntry().getValue() : node.byWeight.first();
            node.goesRoundNext = !node.goesRoundNext && node.children.size() > 1;
            node.children.putLast(child.key, child);
            node = child;
        }
        resize(node, -1);
        return node.item;
    }

    /** Removes and returns the newest item of the largest group, to make space. The queue must not be empty. */
    public T evict() {
        Node<T> node = root;
        while (node.item == null) {
            node = node.bySize.last();
        }
        resize(node, -1);
        return node.item;
    }

    /** Removes an item, and returns false if it has already left the queue. */
    public boolean remove(Node<T> place) {
        boolean isQueued = place.isQueued();
        if (isQueued) {
            resize(place, -1);
        }
        return isQueued;
    }

    public int size() {
        return root.size;
    }

    public boolean isEmpty() {
        return root.size == 0;
    }

    /** Returns the estimated heap size of the queue, without the items themselves. */
    public long heapBytes() {
        return (long) nodes * NODE_BYTES;
    }
}
