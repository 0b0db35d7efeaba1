package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.host.Sealing;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.KeySource;
import dev.quoin.seal.MasterKeys;
import java.nio.file.Path;
import java.util.List;

/**
 * The configuration keys for encryption at rest: the source of the master keys, and whether new files are encrypted.
 */
public final class EncryptionKeys {
    private static final String FILE = "encryption-key-file";
    static final String COMMAND = "encryption-key-command";
    private static final String ON = "encryption";

    /** The mutually exclusive sources of the keys. */
    static final List<String> SOURCES = List.of(FILE, COMMAND);

    private EncryptionKeys() {}

    static void addTo(ConfigSpec.Builder spec) {
        spec.key(
                        FILE,
                        ConfigType.TEXT,
                        "",
                        "File with the keys that encrypt the store and the log. Each line has an id and 32 bytes"
                                + " in base64, the newest key first.")
                .key(
                        COMMAND,
                        ConfigType.TEXT,
                        "",
                        "Command that prints the lines of encryption-key-file, instead of a file. It runs in /bin/sh"
                                + " at startup.")
                .key(
                        ON,
                        ConfigType.FLAG,
                        "true",
                        "If keys are set, true encrypts the store and the log, and false decrypts them at startup.");
    }

    /**
     * Reads the master keys, if configured.
     *
     * <p>Blocks: while the file is read or the command runs.
     *
     * @throws ConfigException if the keys are unusable
     */
    public static Sealing read(ConfigValues values) {
        String file = values.text(FILE);
        String command = values.text(COMMAND);
        if (file.isEmpty() && command.isEmpty()) {
            if (values.isGiven(ON) && values.flag(ON)) {
                throw new ConfigException("--" + ON + " needs keys: give --" + FILE + " or --" + COMMAND);
            }
            return Sealing.NONE;
        }
        MasterKeys keys = keys(file, command);
        return values.flag(ON) ? KeySealing.on(keys) : KeySealing.off(keys);
    }

    /** Loads the master keys from a file or from the output of a command. One of the two arguments must be empty. */
    public static MasterKeys keys(String file, String command) {
        if (!file.isEmpty() && !command.isEmpty()) {
            throw new ConfigException("--" + FILE + " and --" + COMMAND + " are mutually exclusive");
        }
        return file.isEmpty() ? KeySource.command(command) : KeySource.file(Path.of(file));
    }
}
