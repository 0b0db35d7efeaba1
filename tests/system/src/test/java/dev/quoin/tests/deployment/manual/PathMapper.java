package dev.quoin.tests.deployment.manual;

import dev.quoin.tests.harness.Ports;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maps the manual's addresses to free loopback ports, and each machine's root to a test directory. The mapping is
 * idempotent: applying it to a text a second time changes nothing.
 */
final class PathMapper {
    /** Matches only the manual's ports, which have four digits. Test ports have five. */
    private static final Pattern ADDRESS = Pattern.compile("\\b(10\\.0\\.0\\.(\\d)|127\\.0\\.0\\.1):(\\d{4})\\b");

    private static final Pattern FOLDER =
            Pattern.compile("(?<![\\w./-])/(etc|opt|usr/lib/quoin|usr/local/bin|var/lib|backup)\\b");
    private static final Pattern REMOTE = Pattern.compile("\\b10\\.0\\.0\\.(\\d):/");

    private final Path directory;
    private final Map<String, Integer> ports = new HashMap<>();

    /** @param directory the parent of all machine roots and of the shared backup directory */
    PathMapper(Path directory) {
        this.directory = directory;
    }

    /** Returns the directory that serves as a machine's root. */
    Path root(String machine) {
        return directory.resolve(machine);
    }

    /** Rewrites the addresses and paths in a text for a machine. */
    String on(String machine, String text) {
        String local = ADDRESS.matcher(text)
                .replaceAll(address -> "127.0.0.1:"
                        + port(
                                address.group(2) == null ? machine + " itself" : "m" + address.group(2),
                                address.group(3)));
        String reached = REMOTE.matcher(local).replaceAll(remote -> quote(root("m" + remote.group(1)) + "/"));
        return FOLDER.matcher(reached)
                .replaceAll(place ->
                        quote((place.group(1).equals("backup") ? directory : root(machine)) + "/" + place.group(1)));
    }

    private static String quote(String text) {
        return Matcher.quoteReplacement(text);
    }

    private int port(String host, String port) {
        return ports.computeIfAbsent(host + ":" + port, any -> Ports.free().client());
    }
}
