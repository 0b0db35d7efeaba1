package dev.quoin.core.backup;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.etcd.files.bbolt.BboltStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/**
 * Streams the store as an etcd snapshot file: a bbolt file followed by its SHA-256. Reads from one view while writes
 * continue, and buffers only a few pages. Used by one thread at a time.
 */
public final class Backup implements AutoCloseable {
    /** The size of the checksum at the end. */
    public static final int TRAILER = 32;

    private final StoreView view;
    private final BboltStream file;
    private final MessageDigest digest = sha256();
    private boolean ended;

    private Backup(StoreView view, BboltStream file) {
        this.view = view;
        this.file = file;
    }

    /** Starts a backup of the committed state. Scans the whole store once, so it must not run on an event loop. */
    public static Backup of(Store store) {
        return of(store.pin());
    }

    /** Starts a backup of a view, and takes ownership of the view. */
    public static Backup of(Store.Pinned pinned) {
        StoreView view = pinned.view();
        try {
            EtcdView.Position position = new EtcdView.Position(pinned.appliedIndex(), view.term());
            return new Backup(view, new BboltStream(new EtcdView(view, position, null).buckets()));
        } catch (RuntimeException e) {
            view.close();
            throw e;
        }
    }

    /** Starts a backup of a backend that no member is using. */
    public static Backup of(StorageBackend backend) {
        return of(Store.open(backend));
    }

    /** Returns the revision of the backup. */
    public long revision() {
        return view.revision();
    }

    /** Returns the storage version, or an empty string if the cluster has not agreed on one. */
    public String version() {
        String version = ClusterTable.version(view.backend());
        return version == null ? "" : version;
    }

    /** Returns the size of the whole file, including its checksum. */
    public long size() {
        return file.size() + TRAILER;
    }

    /** Returns the next chunk of the file, or null at its end. */
    public @Nullable ByteBuffer next() {
        if (ended) {
            return null;
        }
        ByteBuffer chunk = file.next();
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
        file.close();
        view.close();
    }
}
