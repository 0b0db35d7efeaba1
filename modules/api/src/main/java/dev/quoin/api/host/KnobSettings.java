package dev.quoin.api.host;

import dev.quoin.api.config.ConfigException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Knobs parsed from a comma-separated list of {@code NAME=off} or {@code NAME=NUMBER}. All other knobs have their
 * default values.
 *
 * <p>Thread: any thread may call any method.
 */
public final class KnobSettings implements Knobs {
    private static final String PROPERTY = "quoin.tuning";

    /** The knobs of removed optimizations. A member that sets one must still start after an upgrade. */
    private static final Set<String> REMOVED =
            Set.of("core.share-views", "rocksdb.direct-scan", "server.preload-libraries", "shared-log.gather-commands");

    private static @Nullable KnobSettings process;

    private final Map<String, Integer> values = new TreeMap<>();
    private final Set<String> asked = new TreeSet<>();

    private KnobSettings() {}

    /**
     * Returns the knobs that the system property {@code quoin.tuning} sets. A component that has a {@link Host} gets
     * its knobs from the host instead.
     *
     * @throws ConfigException naming the setting that cannot be parsed
     */
    public static synchronized KnobSettings ofProcess() {
        if (process == null) {
            process = parse(System.getProperty(PROPERTY, ""));
        }
        return process;
    }

    /**
     * Parses a list of settings, which may be empty.
     *
     * @throws ConfigException naming the setting that cannot be parsed
     */
    public static KnobSettings parse(String text) {
        KnobSettings knobs = new KnobSettings();
        for (String setting : text.split(",", -1)) {
            if (!setting.isBlank()) {
                knobs.set(setting.strip());
            }
        }
        return knobs;
    }

    private void set(String setting) {
        int at = setting.indexOf('=');
        String value = setting.substring(at + 1).strip();
        if (at < 1 || !value.matches("off|[0-9]{1,9}")) {
            throw new ConfigException("invalid value \"" + setting + "\" for -D" + PROPERTY
                    + ": not NAME=off, or NAME=NUMBER of at most nine digits");
        }
        values.put(setting.substring(0, at).strip(), value.equals("off") ? 0 : Integer.parseInt(value));
    }

    @Override
    public synchronized int number(String name, int usual) {
        asked.add(name);
        return values.getOrDefault(name, usual);
    }

    /**
     * Checks that every setting has been read by some component. Without this check, a misspelled knob name would
     * change nothing, and a benchmark would wrongly show that the optimization has no benefit.
     *
     * @throws ConfigException naming a knob that no component has read so far
     */
    public synchronized void requireAllAsked() {
        for (String name : values.keySet()) {
            if (!asked.contains(name) && !REMOVED.contains(name)) {
                throw new ConfigException(
                        "unknown knob \"" + name + "\" for -D" + PROPERTY + ": found " + String.join(", ", asked));
            }
        }
    }
}
