package dev.quoin.backup.restore;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.record.KeyChange;
import java.io.IOException;

/**
 * Merges one user's changes into a single change for each key, whose previous version is the one that undoes them. If
 * others have changed a key in between, only the user's changes after that count. The changes are kept in an empty
 * backend, so that memory is bounded. Used by one thread.
 */
public final class NetChanges implements ChangeFeed.Sink {
    /** Some backends keep unsynced writes in memory. */
    private static final long SYNC_BYTES = 32 << 20;

    private final StorageBackend backend;
    private final String user;
    private final boolean mayBeExternal;
    private long unsyncedBytes;

    /** Creates a sink. If the user may be external, a change under an account that such users share is an error. */
    public NetChanges(StorageBackend backend, String user, boolean mayBeExternal) {
        this.mayBeExternal = mayBeExternal;
        this.backend = backend;
        this.user = user;
    }

    @Override
    public void accept(KeyChange change) throws IOException {
        if (mayBeExternal && change.getUser().startsWith(Rules.ROLE_ACCOUNT_PREFIX)) {
            throw new IOException("cannot tell whether " + user + " made the change at revision "
                    + change.getEvent().getKv().getModRevision() + ": its account " + change.getUser()
                    + " is shared by all external users with the same roles");
        }
        byte[] key = change.getEvent().getKv().getKey().toByteArray();
        byte[] stored;
        try (ReadView view = backend.openView()) {
            stored = view.getArray(Tables.HEAD, key);
        }
        KeyChange earlier = stored == null ? null : KeyChange.parseFrom(stored);
        if (change.getUser().equals(user)) {
            put(key, earlier != null && !earlier.hasOverwrittenBy() ? merged(earlier, change) : change);
        } else if (earlier != null && !earlier.hasOverwrittenBy()) {
            put(key, earlier.toBuilder().setOverwrittenBy(change.getUser()).build());
        }
    }

    private static KeyChange merged(KeyChange earlier, KeyChange change) {
        Event event = change.getEvent();
        return change.toBuilder()
                .setEvent(
                        earlier.getEvent().toBuilder().setType(event.getType()).setKv(event.getKv()))
                .build();
    }

    private void put(byte[] key, KeyChange change) {
        // The user's own values are not needed to undo them.
        KeyChange.Builder kept = change.toBuilder();
        kept.getEventBuilder().getKvBuilder().clearValue();
        byte[] value = kept.build().toByteArray();
        try (WriteTxn txn = backend.begin()) {
            txn.put(Tables.HEAD, key, value);
            txn.commit(backend.appliedIndex());
        }
        unsyncedBytes += key.length + value.length;
        if (unsyncedBytes > SYNC_BYTES) {
            backend.sync();
            unsyncedBytes = 0;
        }
    }

    /** Passes on the merged changes in the order of their keys. */
    public void writeTo(ChangeFeed.Sink sink) throws IOException {
        try (ReadView view = backend.openView();
                Cursor rows = view.sweep(Tables.HEAD, null, null)) {
            for (boolean on = rows.first(); on; on = rows.next()) {
                sink.accept(KeyChange.parseFrom(rows.value()));
            }
        }
    }
}
