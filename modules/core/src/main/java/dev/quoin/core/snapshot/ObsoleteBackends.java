package dev.quoin.core.snapshot;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes backends whose data is no longer needed, because they were replaced or never completed. */
public final class ObsoleteBackends {
    private static final Logger LOG = LoggerFactory.getLogger(ObsoleteBackends.class);

    private ObsoleteBackends() {}

    /**
     * Closes a backend, and only logs a failure. Closing syncs, which fails on a full volume. That failure loses
     * nothing, and must not keep the caller from freeing space by removing the files.
     */
    public static void close(StorageBackend obsolete) {
        try {
            obsolete.close();
        } catch (StorageException e) {
            LOG.atWarn().addKeyValue("error", e.getMessage()).log("ignoring an error while closing an obsolete store");
        }
    }
}
