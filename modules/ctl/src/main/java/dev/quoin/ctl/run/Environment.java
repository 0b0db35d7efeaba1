package dev.quoin.ctl.run;

import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.text.Raw;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Applies {@code ETCDCTL_*} environment variables to the flags that the command line does not set. */
public final class Environment {
    private static final String PREFIX = "ETCDCTL_";
    private static final Set<String> OTHERS = Set.of("ETCDCTL_API", "ETCDCTL_WATCH_KEY", "ETCDCTL_WATCH_RANGE_END");

    private Environment() {}

    /** Returns the name of the environment variable for a flag. */
    static String variable(String flag) {
        return PREFIX + flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Returns the value of a variable as a byte string, or an empty string if it is not set. */
    public static String value(String variable) {
        String decoded = System.getenv().getOrDefault(variable, "");
        String raw = Raw.ofText(decoded);
        if (raw.equals(decoded)) {
            return raw;
        }
        // The JVM has decoded the value with the locale's charset, which can lose bytes.
        try {
            return Stream.of(Files.readString(Path.of("/proc/self/environ"), StandardCharsets.ISO_8859_1)
                            .split("\0", -1))
                    .filter(entry -> entry.startsWith(variable + "="))
                    .map(entry -> entry.substring(variable.length() + 1))
                    .findFirst()
                    .orElse(raw);
        } catch (IOException e) {
            return raw;
        }
    }

    /**
     * Strips trailing CR and LF characters. A variable ends in them if it was set by a script with Windows line
     * endings.
     */
    static String withoutLineEnd(String value) {
        return value.replaceFirst("[\r\n]+$", "");
    }

    static void apply(Arguments arguments) {
        Set<String> known = new HashSet<>(OTHERS);
        for (Flag flag : arguments.command().flagsFromAbove()) {
            String variable = variable(flag.name());
            known.add(variable);
            String value = withoutLineEnd(value(variable));
            if (value.isEmpty()) {
                continue;
            }
            if (arguments.flags().isGiven(flag.name())) {
                throw ExitException.of(
                        ExitCode.ERROR,
                        "conflicting environment variable is shadowed by corresponding command-line flag "
                                + "(either unset environment variable or disable flag)): " + variable);
            }
            if (!arguments.flags().offer(flag.name(), value)) {
                System.err.println("Warning: " + variable + " is ignored: " + value + " is not a valid value for --"
                        + flag.name());
            }
        }
        for (Map.Entry<String, String> each : System.getenv().entrySet()) {
            if (each.getKey().startsWith(PREFIX) && !known.contains(each.getKey())) {
                System.err.println("Warning: unrecognized environment variable " + each.getKey());
            }
        }
    }

    /** Prints the flags as environment variables, with secrets masked. */
    static void show(Arguments arguments, PrintStream err) {
        for (Flag flag : arguments.command().flagsFromAbove()) {
            String value = arguments.flags().text(flag.name());
            err.println(variable(flag.name()) + "=" + Secrets.masked(flag.name(), value));
        }
    }
}
