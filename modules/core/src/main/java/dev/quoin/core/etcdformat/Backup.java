package dev.quoin.core.etcdformat;

import dev.quoin.api.host.Disk;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.store.ClientViews;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.etcd.files.bbolt.BboltStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Streams the store as an etcd snapshot file: a bbolt file followed by its SHA-256. Reads from one view while writes
 * continue. Used by one thread at a time.
 */
public final class Backup implements AutoCloseable {
    /** The size of the checksum at the end. */
    public static final int TRAILER = 32;

    /** The size of the chunks for clients. They are copies, so that a stalled call does not keep a whole value. */
    private static final int CLIENT_CHUNK_BYTES = 32 << 10;

    /** The chunks of a large file. Fewer messages cost less CPU, mainly in the client. */
    private static final int LARGE_CHUNK_BYTES = 256 << 10;

    /** Smaller files keep etcd's chunks, which a client's limit on the size of a message may rely on. */
    private static final long LARGE_FILE_BYTES = 256 << 20;

    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private final StoreView view;
    private final long appliedIndex;
    private final MessageDigest digest = sha256();
    private final String version;
    private final boolean withCheckpoints;
    private ClientViews.@Nullable Hold hold;
    /** Null once closed. A stalled call can keep a revoked backup reachable. */
    private @Nullable KeyBucket keys;
    /** Null until the store has been measured, and once closed. */
    private @Nullable BboltStream file;

    private long size;

    private ByteBuffer rest = EMPTY;
    private boolean ended;
    private long returned;

    private Backup(Store.Pinned pinned, boolean withCheckpoints) {
        this.withCheckpoints = withCheckpoints;
        this.view = pinned.view();
        this.appliedIndex = pinned.appliedIndex();
        this.version = Objects.requireNonNullElse(ClusterTable.version(view.backend()), "");
        this.keys = new KeyBucket(view, view.tuning().ownLeafBytes());
    }

    /**
     * Starts a backup of the committed state for a client, within the {@linkplain ClientViews limits for clients}.
     * Waits for the current batch of writes, so it must not run on an event loop.
     */
    public static Backup of(Store store) {
        // Take the hold first, so that a refused download takes no scratch space.
        AtomicReference<@Nullable Backup> begun = new AtomicReference<>();
        ClientViews.Hold held = store.clientViews().holdForDownload(() -> {
            Backup backup = begun.get();
            if (backup != null) {
                backup.release();
            }
        });
        held.enter();
        try {
            Backup backup = of(store.pin(), false);
            backup.hold = held;
            begun.set(backup);
            return backup;
        } catch (RuntimeException e) {
            held.close();
            throw e;
        } finally {
            held.leave();
        }
    }

    /**
     * Starts a backup of a view, and takes ownership of the view. Only this backup has the lease checkpoints, because
     * the log is replayed on it. The others may be restored into etcd, where a checkpoint would shorten a renewed
     * lease.
     */
    public static Backup of(Store.Pinned pinned) {
        return of(pinned, true);
    }

    private static Backup of(Store.Pinned pinned, boolean withCheckpoints) {
        StoreView view = pinned.view();
        try {
            return new Backup(pinned, withCheckpoints);
        } catch (RuntimeException e) {
            view.close();
            throw e;
        }
    }

    /** Starts a backup of a backend that no member is using, with scratch files in the given directory. */
    public static Backup of(StorageBackend backend, Disk disk, Path scratch) {
        return of(Store.open(backend).sortIn(disk, scratch).pin(), false);
    }

    /**
     * Does a bounded part of the scan that precedes the first byte, and returns true if the scan is complete. A caller
     * that need not yield or stop can leave the scan to {@link #size} or {@link #next}.
     */
    public boolean prepare() {
        if (size > 0) {
            return true;
        }
        if (hold != null) {
            hold.enter();
        }
        try {
            KeyBucket bucket = Objects.requireNonNull(keys, "the backup is closed");
            if (bucket.measure()) {
                EtcdView content = new EtcdView(view, new EtcdView.Position(appliedIndex, view.term()), null);
                if (!withCheckpoints) {
                    content = content.withoutCheckpoints();
                }
                file = new BboltStream(content.withHistory().buckets(bucket));
                size = file.size() + TRAILER;
            }
            return size > 0;
        } finally {
            if (hold != null) {
                hold.leave();
            }
        }
    }

    /** Returns the revision of the backup. */
    public long revision() {
        return view.revision();
    }

    /** Returns the storage version, or an empty string if the cluster has not agreed on one. */
    public String version() {
        return version;
    }

    /** Returns the size of the whole file, including its checksum. */
    public long size() {
        while (size == 0) {
            prepare();
        }
        return size;
    }

    /** Returns the next chunk of the file, or null at its end. Only a client's chunk outlasts the next call. */
    public @Nullable ByteBuffer next() {
        long left = size() - TRAILER - returned;
        ClientViews.Hold held = hold;
        if (held == null) {
            return read();
        }
        held.enter();
        try {
            if (left == 0) {
                return read();
            }
            byte[] chunk =
                    new byte[(int) Math.min(size > LARGE_FILE_BYTES ? LARGE_CHUNK_BYTES : CLIENT_CHUNK_BYTES, left)];
            for (int filled = 0; filled < chunk.length; ) {
                rest = rest.hasRemaining() ? rest : Objects.requireNonNull(read());
                int length = Math.min(chunk.length - filled, rest.remaining());
                rest.get(chunk, filled, length);
                filled += length;
            }
            returned += chunk.length;
            return ByteBuffer.wrap(chunk);
        } finally {
            held.leave();
        }
    }

    private @Nullable ByteBuffer read() {
        if (ended) {
            return null;
        }
        ByteBuffer chunk = Objects.requireNonNull(file, "the backup is closed").next();
        if (chunk == null) {
            ended = true;
            return ByteBuffer.wrap(digest.digest());
        }
        digest.update(chunk.duplicate());
        return chunk;
    }

    /** Returns a new SHA-256 digest. */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    @Override
    public void close() {
        if (hold == null) {
            release();
        } else {
            hold.close();
        }
    }

    private void release() {
        if (file != null) {
            file.close();
        }
        if (keys != null) {
            keys.close();
        }
        keys = null;
        file = null;
        rest = EMPTY;
        view.close();
    }
}
