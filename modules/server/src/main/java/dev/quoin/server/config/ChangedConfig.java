package dev.quoin.server.config;

import dev.quoin.api.Provider;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the settings that differ from their defaults. */
public final class ChangedConfig {
    private static final String HEAD = "# A configuration for --config-file: settings that differ from the defaults.\n";

    private ChangedConfig() {}

    /**
     * Returns a table of the keys whose values differ from their defaults. Each line shows the name, value, default and
     * origin.
     */
    public static String table(Settings settings, Collection<Provider> chosen) {
        List<Flag> flags = flags(settings, chosen);
        if (flags.isEmpty()) {
            return "nothing differs from the defaults\n";
        }
        int names = width(flags.stream().map(Flag::name).toList(), "KEY");
        int values = width(flags.stream().map(flag -> value(settings, flag)).toList(), "VALUE");
        int defaults = width(flags.stream().map(ChangedConfig::usual).toList(), "DEFAULT");
        String row = "%-" + names + "s  %-" + values + "s  %-" + defaults + "s  %s%n";
        return row.formatted("KEY", "VALUE", "DEFAULT", "FROM")
                + flags.stream()
                        .map(flag -> row.formatted(
                                flag.name(), value(settings, flag), usual(flag), settings.origin(flag.name())))
                        .collect(Collectors.joining());
    }

    /** Returns the changed settings as a configuration file. */
    public static String yaml(Settings settings, Collection<Provider> chosen) {
        return HEAD
                + flags(settings, chosen).stream()
                        .map(flag -> EffectiveConfig.line(settings, flag))
                        .collect(Collectors.joining());
    }

    private static List<Flag> flags(Settings settings, Collection<Provider> chosen) {
        return EffectiveConfig.flags(settings, chosen).stream()
                .filter(flag -> differs(settings.text(flag.name()), flag))
                .toList();
    }

    /** Compares parsed values, so that 60s equals 1m. */
    private static boolean differs(@Nullable String given, Flag flag) {
        String usual = flag.key().defaultText();
        if (given == null || usual == null) {
            return given != null && !given.isEmpty();
        }
        return !flag.key().read(flag.name(), given).equals(flag.key().read(flag.name(), usual));
    }

    private static String value(Settings settings, Flag flag) {
        return EffectiveConfig.isSecret(settings, flag)
                ? EffectiveConfig.HIDDEN
                : String.valueOf(settings.text(flag.name()));
    }

    private static String usual(Flag flag) {
        String text = flag.key().defaultText();
        return text == null || text.isEmpty() ? "-" : text;
    }

    private static int width(List<String> cells, String head) {
        return Math.max(
                head.length(), cells.stream().mapToInt(String::length).max().orElse(0));
    }
}
