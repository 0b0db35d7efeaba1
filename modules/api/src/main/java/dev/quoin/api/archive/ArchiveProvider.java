package dev.quoin.api.archive;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.host.Meters;
import java.net.URI;

/** The extension point for backup archives. The provider's name is the URL scheme that selects it. */
public interface ArchiveProvider extends Provider {
    /**
     * Opens an archive. This succeeds even if the service is unreachable, because a member must start without it.
     *
     * <p>Blocks: only to read local files.
     *
     * @param url the location; it has no user information, query or fragment
     * @throws dev.quoin.api.config.ConfigException if the URL or a value cannot be used
     */
    Archive open(URI url, ConfigValues config);

    /** Opens a member's archive, as {@link #open(URI, ConfigValues)} does. Override it to publish metrics. */
    default Archive open(URI url, ConfigValues config, Meters meters) {
        return open(url, config);
    }
}
