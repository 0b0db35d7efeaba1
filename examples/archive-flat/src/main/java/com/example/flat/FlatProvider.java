package com.example.flat;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.ArchiveProvider;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import java.net.URI;
import java.nio.file.Path;

/** Opens the archive. The provider's name is the URL scheme that selects it. */
public final class FlatProvider implements ArchiveProvider {
    @Override
    public String name() {
        return "flat";
    }

    @Override
    public String description() {
        return "Keeps backups in one directory without subdirectories.";
    }

    /** Declares no flags. Declare the credentials of a service with {@code ConfigSpec.builder().secret}. */
    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.none();
    }

    /** Checks only the URL, because a member must start while its archive is unreachable. */
    @Override
    public Archive open(URI url, ConfigValues config) {
        if (url.isOpaque() || url.getAuthority() != null) {
            throw new ConfigException("invalid --backup-url " + url + ": expected " + name() + ":///PATH");
        }
        return new FlatArchive(Path.of(url.getPath()));
    }
}
