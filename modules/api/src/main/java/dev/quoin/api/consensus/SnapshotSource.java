package dev.quoin.api.consensus;

import java.nio.channels.ReadableByteChannel;

/**
 * An outgoing snapshot, in a format that is independent of the storage backend.
 *
 * <p>Thread: one thread reads it, not necessarily the engine's; usually it belongs to the peer transport.
 *
 * <p>Blocks: a read may wait for the disk.
 *
 * <p>Closing the source before its end aborts the snapshot.
 */
public interface SnapshotSource extends ReadableByteChannel {
    /** Returns the snapshot's log position. */
    SnapshotMeta meta();

    /**
     * Returns the same snapshot as an etcd database file, for an etcd member. Called before the first read; the caller
     * then reads and closes the returned source instead of this one.
     *
     * @throws UnsupportedOperationException if the state machine does not support that format
     */
    default SnapshotSource forEtcd() {
        throw new UnsupportedOperationException("the state machine cannot create snapshots in etcd's format");
    }

    /** Returns the data that etcd expects, in addition to the log position, in the message that precedes the file. */
    default byte[] announcement() {
        return new byte[0];
    }
}
