package dev.quoin.server.log;

import dev.quoin.api.config.ConfigException;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * The value of {@code --log-rotation-config-json}, or of the corresponding flag for the audit log.
 *
 * @param maxBytes the file size that triggers rotation
 * @param maxAgeDays the days after which a rotated file is deleted; 0 for never
 * @param maxBackups the number of rotated files to keep; 0 for all
 * @param localTime whether file names use local time
 * @param compress whether rotated files are compressed
 */
public record RotationOptions(long maxBytes, int maxAgeDays, int maxBackups, boolean localTime, boolean compress) {
    private static final int DEFAULT_MEGABYTES = 100;

    /**
     * Parses the JSON value.
     *
     * @param flag the flag name, for error messages
     * @throws ConfigException if the value is invalid
     */
    public static RotationOptions parse(String flag, String json) {
        Object read;
        try {
            read = new Load(LoadSettings.builder().build()).loadFromString(json);
        } catch (YamlEngineException e) {
            throw new ConfigException(flag + ": improperly formatted log rotation config: " + json);
        }
        if (!(read instanceof Map<?, ?> given)) {
            throw new ConfigException(flag + ": improperly formatted log rotation config: " + json);
        }
        int megabytes = number(flag, given, "maxsize");
        return new RotationOptions(
                (megabytes == 0 ? DEFAULT_MEGABYTES : megabytes) * (1L << 20),
                number(flag, given, "maxage"),
                number(flag, given, "maxbackups"),
                bool(flag, given, "localtime"),
                bool(flag, given, "compress"));
    }

    private static int number(String flag, Map<?, ?> given, String key) {
        Object value = given.get(key);
        if (value == null) {
            return 0;
        }
        if (value instanceof Integer number && number >= 0) {
            return number;
        }
        throw invalid(flag, key, value, "a whole number");
    }

    private static boolean bool(String flag, Map<?, ?> given, String key) {
        Object value = given.get(key);
        if (value == null || value instanceof Boolean) {
            return Boolean.TRUE.equals(value);
        }
        throw invalid(flag, key, value, "true or false");
    }

    private static ConfigException invalid(String flag, String key, Object value, String wanted) {
        return new ConfigException(
                flag + ": invalid log rotation config: " + key + " is " + value + ", and must be " + wanted);
    }
}
