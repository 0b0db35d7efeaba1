package com.example.files;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.log.SharedLogContext;
import dev.quoin.api.log.SharedLogProvider;
import java.io.IOException;
import java.nio.file.Path;

/** Declares the log's name and flags to a member, and opens the log. */
public final class FilesProvider implements SharedLogProvider {
    @Override
    public String name() {
        return "files";
    }

    @Override
    public String description() {
        return "Keeps a single copy of the log in a directory that all members share.";
    }

    /** Declares the flag {@code --files-path}. */
    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.builder()
                .key("path", ConfigType.TEXT, null, "The log's directory, which must be the same for all members.")
                .build();
    }

    /** Opens the log. For a remote service, this must succeed even while the service is unreachable. */
    @Override
    public SharedLog open(ConfigValues config, SharedLogContext context) {
        Path directory = Path.of(config.text("path"));
        try {
            return new FilesLog(new Records(directory), context.host());
        } catch (IOException e) {
            throw new ConfigException("cannot use " + directory + " for --files-path: " + e);
        }
    }
}
