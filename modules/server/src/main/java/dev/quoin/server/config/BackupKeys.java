package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Sealing;
import dev.quoin.backup.ObjectStore;
import dev.quoin.backup.upload.BackupOptions;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.KeySource;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The configuration keys of continuous backup. The archive is a plugin, which the URL's scheme selects. */
public final class BackupKeys {
    /** The key of the archive's URL. */
    public static final String URL = "backup-url";

    /** The key of the file with the archive's encryption keys. */
    public static final String KEY_FILE = "backup-key-file";

    private static final String INTERVAL = "backup-interval";
    private static final String BASE_INTERVAL = "backup-base-interval";
    private static final String RETENTION = "backup-retention";
    private static final String BUFFER = "backup-buffer-bytes";
    private static final long USUAL_BUFFER_BYTES = 64 << 20;

    private BackupKeys() {}

    static void addTo(ConfigSpec.Builder spec) {
        spec.key(URL, ConfigType.TEXT, "", "Turns on continuous backup to s3://BUCKET/PATH or file:///PATH.")
                .key(
                        KEY_FILE,
                        ConfigType.TEXT,
                        "",
                        "File with the keys that encrypt the backup, in the format of encryption-key-file. Defaults to"
                                + " the keys that encrypt the member's data, if any.")
                .key(INTERVAL, ConfigType.DURATION, "1s", "Time between uploads of new writes.", "10ms", "1h")
                .key(
                        BASE_INTERVAL,
                        ConfigType.DURATION,
                        "6h",
                        "Time between uploads of a full snapshot.",
                        "1s",
                        "8760h")
                .key(
                        RETENTION,
                        ConfigType.DURATION,
                        "168h",
                        "How far back the backup can be restored.",
                        "1s",
                        "876000h")
                .key(
                        BUFFER,
                        ConfigType.BYTES,
                        null,
                        "Memory for writes that may not be uploaded yet, in addition to the memory budget. Defaults to"
                                + " 25% of the heap size, at most 64MiB.",
                        "64KiB",
                        "64GiB");
    }

    /**
     * Returns the archive's URL, or null if backup is off.
     *
     * @throws ConfigException if the URL is invalid, or if other backup keys are set without it
     */
    public static @Nullable URI url(ConfigValues values) {
        String text = values.text(URL);
        if (text.isEmpty()) {
            for (String key : List.of(KEY_FILE, INTERVAL, BASE_INTERVAL, RETENTION, BUFFER)) {
                if (values.isGiven(key)
                        && !(key.equals(KEY_FILE) && values.text(KEY_FILE).isEmpty())) {
                    throw new ConfigException("--" + key + " has no effect without --" + URL);
                }
            }
            return null;
        }
        try {
            URI url = new URI(escapePath(text));
            String authority = String.valueOf(url.getRawAuthority());
            if (url.isAbsolute()
                    && !url.isOpaque()
                    && !authority.contains("@")
                    && url.getQuery() == null
                    && url.getFragment() == null) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Reported below.
        }
        // The value is not repeated, because it may contain a password.
        throw new ConfigException("invalid value for --" + URL
                + ": expected s3://BUCKET/PATH or file:///PATH, without credentials or a query"
                + " (in a path, write ? as %3F and # as %23)");
    }

    /**
     * Escapes the characters that a path may contain but a URL may not. Existing escapes keep their meaning. A trailing
     * space stays invalid, because it is a typing error that would select another directory.
     */
    private static String escapePath(String url) {
        int authority = url.indexOf("://");
        int path = url.indexOf('/', authority < 0 ? 0 : authority + "://".length());
        if (path < 0 || url.endsWith(" ")) {
            return url;
        }
        return url.substring(0, path)
                + Pattern.compile("[ \"<>\\[\\\\\\]^`{|}]|%(?!\\p{XDigit}{2})")
                        .matcher(url.substring(path))
                        .replaceAll(
                                found -> "%" + Integer.toHexString(found.group().charAt(0)));
    }

    /**
     * Returns the archive's encryption. Data that is encrypted at rest is never uploaded in plaintext.
     *
     * @param atRest the encryption of the member's data
     */
    public static Sealing sealing(ConfigValues values, Sealing atRest) {
        String file = values.text(KEY_FILE);
        return file.isEmpty() ? atRest : KeySealing.on(KeySource.file(Path.of(file)));
    }

    /** Returns the options for the core, and warns of a local archive. The data directory must exist. */
    public static BackupOptions options(ConfigValues values, ObjectStore objects, Host host) {
        Path dataDir = NodeOptions.dataDir(values);
        URI url = Objects.requireNonNull(url(values));
        BackupLocation.warnIfLocal(url, dataDir);
        return new BackupOptions(
                objects,
                host,
                values.duration(INTERVAL),
                values.duration(BASE_INTERVAL),
                values.duration(RETENTION),
                values.isGiven(BUFFER)
                        ? values.number(BUFFER)
                        : MemoryBudget.ofLauncher().ofHeap(4, USUAL_BUFFER_BYTES),
                dataDir.resolve("member"),
                BackupLocation.of(dataDir),
                url);
    }
}
