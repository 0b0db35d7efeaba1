package dev.quoin.backend.mapdb;

import java.util.LinkedHashMap;
import java.util.Map;
import kotlin.collections.LongIterator;
import org.jspecify.annotations.Nullable;
import org.mapdb.BTreeMapJava;
import org.mapdb.Serializer;
import org.mapdb.Store;

/**
 * A write-back cache of tree nodes, placed between the writer's trees and their store. Without the cache, every put
 * would make MapDB decode all nodes on the path to the key and then encode the leaf. A memtable is written in key
 * order, so consecutive puts usually share a path. Nodes are immutable, so caching them is safe. Not thread-safe.
 */
final class NodeCache implements Store {
    private final Store store;
    private final int capacity;
    /** Cached nodes, least recently used first. */
    private final LinkedHashMap<Long, Node<?>> nodes = new LinkedHashMap<>(16, 0.75f, true);

    /** A cached node. It is dirty if it has not been written to the store. */
    private record Node<R>(R content, Serializer<R> serializer, boolean dirty) {}

    NodeCache(Store store, int capacity) {
        this.store = store;
        this.capacity = capacity;
    }

    private static boolean isOfNodes(Serializer<?> serializer) {
        return serializer instanceof BTreeMapJava.NodeSerializer;
    }

    @Override
    @SuppressWarnings("unchecked") // A record has one serializer.
    public <R> @Nullable R get(long record, Serializer<R> serializer) {
        Node<R> kept = isOfNodes(serializer) ? (Node<R>) nodes.get(record) : null;
        if (kept != null) {
            return kept.content;
        }
        R content = store.get(record, serializer);
        if (content != null && isOfNodes(serializer)) {
            keep(record, new Node<>(content, serializer, false));
        }
        return content;
    }

    @Override
    public <R> long put(@Nullable R content, Serializer<R> serializer) {
        if (!isOfNodes(serializer)) {
            return store.put(content, serializer);
        }
        long record = store.preallocate();
        update(record, content, serializer);
        return record;
    }

    @Override
    public <R> void update(long record, @Nullable R content, Serializer<R> serializer) {
        if (content != null && isOfNodes(serializer)) {
            keep(record, new Node<>(content, serializer, true));
        } else {
            nodes.remove(record);
            store.update(record, content, serializer);
        }
    }

    private void keep(long record, Node<?> node) {
        nodes.put(record, node);
        if (nodes.size() > capacity) {
            Map.Entry<Long, Node<?>> eldest = nodes.pollFirstEntry();
            writeBack(eldest.getKey(), eldest.getValue());
        }
    }

    private <R> void writeBack(long record, Node<R> node) {
        if (node.dirty) {
            store.update(record, node.content, node.serializer);
        }
    }

    private void flush() {
        nodes.forEach(this::writeBack);
        nodes.clear();
    }

    @Override
    public <R> boolean compareAndSwap(long record, @Nullable R expected, @Nullable R next, Serializer<R> serializer) {
        flush();
        return store.compareAndSwap(record, expected, next, serializer);
    }

    @Override
    public <R> void delete(long record, Serializer<R> serializer) {
        nodes.remove(record);
        store.delete(record, serializer);
    }

    @Override
    public void commit() {
        flush();
        store.commit();
    }

    @Override
    public void compact() {
        flush();
        store.compact();
    }

    @Override
    public void verify() {
        flush();
        store.verify();
    }

    @Override
    public LongIterator getAllRecids() {
        flush();
        return store.getAllRecids();
    }

    @Override
    public void close() {
        flush();
        store.close();
    }

    @Override
    public long preallocate() {
        return store.preallocate();
    }

    @Override
    public Iterable<String> getAllFiles() {
        return store.getAllFiles();
    }

    @Override
    public boolean isClosed() {
        return store.isClosed();
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public boolean isThreadSafe() {
        return false;
    }

    @Override
    public void checkThreadSafe() {
        store.checkThreadSafe();
    }

    @Override
    public boolean fileLoad() {
        return store.fileLoad();
    }
}
