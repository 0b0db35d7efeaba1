package dev.quoin.backend.support.sealed;

import dev.quoin.api.storage.StorageException;
import dev.quoin.backend.support.Bytes;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Re-encrypts all pages that use an old key. Runs in small batches on a background thread while the store is in use.
 * After a crash, the scan restarts from the beginning and skips the pages that are already re-encrypted.
 */
final class Renewal {
    private static final Logger LOG = System.getLogger(Renewal.class.getName());

    /**
     * Maximum number of records rewritten per batch. In the worst case, each record causes a different page to be
     * rewritten.
     */
    private static final int STEP = 256;

    /**
     * The ratio of pause time to work time. After each batch, the thread pauses for {@code PAUSE} times the duration of
     * the batch.
     */
    private static final int PAUSE = 3;

    private final SealedStore store;
    private volatile boolean closed;
    private @Nullable Thread thread;

    Renewal(SealedStore store) {
        this.store = store;
    }

    void start() {
        thread = Thread.ofPlatform().name("seal-renewal").daemon().start(this::run);
    }

    private void run() {
        LOG.log(Level.INFO, "re-encrypting {0} with a new encryption key", store);
        try {
            for (int table = 0; table < store.present().roots().size(); table++) {
                byte[] next = new byte[0];
                while (next != null && !closed) {
                    long begin = System.nanoTime();
                    next = step(table, next);
                    LockSupport.parkNanos(PAUSE * (System.nanoTime() - begin));
                }
            }
            if (!closed) {
                store.forgetOldKeys();
                LOG.log(Level.INFO, "finished re-encrypting {0} with the new encryption key", store);
            }
        } catch (StorageException e) {
            LOG.log(
                    Level.ERROR,
                    "cannot re-encrypt " + store + " with a new encryption key; will resume at the next start",
                    e);
        }
    }

    /** Re-encrypts one batch. Returns the key at which to resume, or null at the end of the table. */
    private byte @Nullable [] step(int table, byte[] from) {
        long boundary = store.pages().keys().newest().firstPage();
        List<TreeChange.Write> again = new ArrayList<>();
        byte[] next = null;
        SealedView view = (SealedView) store.openView();
        try (TreeCursor cursor = view.cursor(table)) {
            long taken = -1;
            for (boolean on = cursor.seek(from); on && next == null && !closed; on = cursor.next()) {
                boolean oldPage = cursor.leafNumber() < boundary && cursor.leafNumber() != taken;
                if (oldPage || cursor.outsideNumber() < boundary) {
                    if (again.size() == STEP) {
                        next = Bytes.copy(cursor.key());
                    } else {
                        taken = cursor.leafNumber();
                        again.add(new TreeChange.Write(Bytes.copy(cursor.key()), TreeChange.Write.AGAIN));
                    }
                }
            }
        } finally {
            view.close();
        }
        if (!again.isEmpty()) {
            store.renew(table, again);
        }
        return next;
    }

    void close() {
        closed = true;
        Thread running = thread;
        if (running != null) {
            LockSupport.unpark(running);
            try {
                running.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
