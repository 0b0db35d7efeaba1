package dev.quoin.api.consensus;

import java.nio.channels.ReadableByteChannel;

/**
 * An outgoing snapshot, in a format that is independent of the storage backend.
 *
 * <p>Thread: a single thread reads the source. It need not be an engine thread, and is usually a peer transport thread.
 *
 * <p>Blocks: a read may wait for the disk.
 *
 * <p>Closing the source before its end aborts the snapshot.
 */
public interface SnapshotSource extends ReadableByteChannel {
    /** Returns the snapshot's log position. */
    SnapshotMeta meta();

    /**
     * Returns the same snapshot as an etcd database file, to be sent to an etcd member. The caller calls this method
     * before the first read. From then on, the caller reads and closes the returned source instead of the original
     * source.
     *
     * @throws UnsupportedOperationException if the state machine does not support etcd's format
     */
    default SnapshotSource forEtcd() {
        throw new UnsupportedOperationException("the state machine cannot create snapshots in etcd's format");
    }

    /**
     * Returns the data for the message that announces this snapshot to an etcd member. That message precedes the
     * database file. etcd expects the message to contain this data in addition to the log position.
     */
    default byte[] announcement() {
        return new byte[0];
    }
}
