package dev.quoin.server.node;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.ArchiveProvider;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.host.Meters;
import dev.quoin.server.config.BackupKeys;
import dev.quoin.server.config.Settings;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginCalls;
import dev.quoin.server.plugin.PluginCatalog;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** The archive that {@code --backup-url} names, and its provider. */
public record ArchiveChoice(URI url, ArchiveProvider provider) {
    /** Selects the provider by the URL's scheme. Returns null if backup is off. */
    public static @Nullable ArchiveChoice of(ConfigValues values, PluginCatalog plugins) {
        URI url = BackupKeys.url(values);
        return url == null
                ? null
                : new ArchiveChoice(url, plugins.choose(Kind.ARCHIVE, ArchiveProvider.class, url.getScheme()));
    }

    /** Opens the archive. This does not use the network. */
    public Archive open(Settings settings) {
        return PluginCalls.in(provider, () -> provider.open(url, settings.of(provider)));
    }

    /** Opens the archive for a member, which publishes its metrics. */
    Archive open(Settings settings, Meters meters) {
        return PluginCalls.in(provider, () -> provider.open(url, settings.of(provider), meters));
    }
}
