package dev.quoin.tests.deployment.manual;

import dev.quoin.tests.harness.Ports;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts places of this test where the manual has addresses and folders: for each address and port a free port of the
 * loopback, for each machine's root a folder. What was put so once is left alone.
 */
final class Places {
    /** Ports of the manual have four digits, and those of the test five. */
    private static final Pattern ADDRESS = Pattern.compile("\\b(10\\.0\\.0\\.(\\d)|127\\.0\\.0\\.1):(\\d{4})\\b");

    private static final Pattern FOLDER = Pattern.compile("(?<![\\w./-])/(etc|opt|var/lib|backup)\\b");
    private static final Pattern REMOTE = Pattern.compile("\\b10\\.0\\.0\\.(\\d):/");

    private final Path folder;
    private final Map<String, Integer> ports = new HashMap<>();

    /** @param folder for all roots, and for the folder that the machines share */
    Places(Path folder) {
        this.folder = folder;
    }

    /** What stands for the root of a machine. */
    Path root(String machine) {
        return folder.resolve(machine);
    }

    /** A text as it must be typed on a machine. */
    String on(String machine, String text) {
        String local = ADDRESS.matcher(text)
                .replaceAll(address -> "127.0.0.1:"
                        + port(
                                address.group(2) == null ? machine + " itself" : "m" + address.group(2),
                                address.group(3)));
        String reached = REMOTE.matcher(local).replaceAll(remote -> quote(root("m" + remote.group(1)) + "/"));
        return FOLDER.matcher(reached)
                .replaceAll(place ->
                        quote((place.group(1).equals("backup") ? folder : root(machine)) + "/" + place.group(1)));
    }

    private static String quote(String text) {
        return Matcher.quoteReplacement(text);
    }

    private int port(String host, String port) {
        return ports.computeIfAbsent(host + ":" + port, any -> Ports.free().client());
    }
}
