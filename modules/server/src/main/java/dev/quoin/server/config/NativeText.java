package dev.quoin.server.config;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.config.ConfigException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Rejects text that the JVM could not decode with the locale's charset. The JVM replaces such bytes silently, so a
 * member would use another name or another directory than the operator gave.
 */
public final class NativeText {
    private static final char REPLACEMENT = '\uFFFD';

    private NativeText() {}

    /** Checks the working directory, the arguments and the variables that hold settings. */
    public static void check(List<String> arguments, Map<String, String> variables) {
        String directory = System.getProperty("user.dir", "");
        if (isDamaged(directory)) {
            throw refusal("the working directory " + directory);
        }
        // Values are not repeated, because they may be passwords.
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            if (isDamaged(word)) {
                throw refusal(word.startsWith("--") ? word.split("=", 2)[0] : "argument " + (i + 1));
            }
        }
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            if (isDamaged(variable.getValue()) && variable.getKey().matches("(ETCD|QUOIN)_.*")) {
                throw refusal(variable.getKey());
            }
        }
    }

    private static boolean isDamaged(String text) {
        return text.indexOf(REPLACEMENT) >= 0;
    }

    private static ConfigException refusal(String source) {
        return new ConfigException(source + " is not valid " + charset());
    }

    /** Describes a path that the JVM cannot encode, such as one from a configuration file. */
    public static String describe(InvalidPathException failure) {
        return failure.getInput() + " is not a valid path in " + charset();
    }

    private static String charset() {
        return System.getProperty("native.encoding")
                + ", the locale's charset: change it, or set LC_ALL to an installed locale that matches it";
    }

    /**
     * Refuses to start without data that an earlier version misplaced. Without a locale, that version resolved a
     * relative path against a working directory that had "?" in place of each non-ASCII byte.
     */
    public static void requireNotMisplaced(@Nullable Path directory) {
        String working = System.getProperty("user.dir", "");
        String damaged = new String(working.getBytes(UTF_8), US_ASCII).replace(REPLACEMENT, '?');
        if (directory == null || damaged.equals(working)) {
            return;
        }
        Path misplaced = Path.of(damaged).resolve(directory);
        if (hasFiles(misplaced) && !hasFiles(directory)) {
            throw new ConfigException("an earlier version that ran without a locale wrote " + misplaced
                    + ": move it to " + directory.toAbsolutePath());
        }
    }

    private static boolean hasFiles(Path directory) {
        String[] names = directory.toFile().list();
        return names != null && names.length > 0;
    }
}
