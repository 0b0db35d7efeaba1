package dev.quoin.distribution.node;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.snapshot.BackendHome;
import dev.quoin.distribution.host.Tuning;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Opens the store on a thread of its own, while the libraries that the rest of a node needs are still being loaded.
 * {@link #open} waits for it. A store that was not taken is closed with this.
 */
final class StorePreopening implements BackendHome, AutoCloseable {
    private final BackendHome home;
    private final CompletableFuture<StorageBackend> opened = new CompletableFuture<>();
    private boolean taken;

    /** Begins at once; with the trick switched off, on the thread of the caller. */
    StorePreopening(BackendHome home, Tuning tuning) {
        this.home = home;
        if (tuning.preopenStore()) {
            Thread.ofPlatform().name("store-opening").start(this::begin);
        } else {
            begin();
        }
    }

    private void begin() {
        try {
            opened.complete(home.open());
        } catch (RuntimeException | Error e) {
            opened.completeExceptionally(e);
        }
    }

    @Override
    public StorageBackend open() {
        taken = true;
        try {
            return opened.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException refused) {
                throw refused;
            }
            if (e.getCause() instanceof Error fault) {
                throw fault;
            }
            throw e;
        }
    }

    @Override
    public Staged stage() {
        return home.stage();
    }

    @Override
    public void forget(StorageBackend replaced) {
        home.forget(replaced);
    }

    @Override
    public void giveRoom() {
        home.giveRoom();
    }

    @Override
    public void keepRoom() {
        home.keepRoom();
    }

    @Override
    public void close() {
        if (!taken) {
            opened.handle((store, fault) -> store)
                    .thenAccept(StorePreopening::end)
                    .join();
        }
    }

    private static void end(@Nullable StorageBackend store) {
        if (store != null) {
            store.close();
        }
    }
}
