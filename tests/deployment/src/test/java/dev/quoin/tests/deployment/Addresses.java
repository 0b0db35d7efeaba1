package dev.quoin.tests.deployment;

import dev.quoin.tests.harness.Ports;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts free ports of the loopback in the place of the addresses that a file for three machines has. An address that
 * stands for the machine itself is another one on each of them. Names stay: a file of hosts leads them to this machine.
 */
final class Addresses {
    private static final Pattern NAME = Pattern.compile("[a-z]");
    private static final Pattern ADDRESS = Pattern.compile("(https?)://([a-z0-9.-]+):(\\d+)");

    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<String, String> everywhere;

    /**
     * @param everywhere for each member's name, the host by which the others reach what it listens for on all addresses
     */
    Addresses(Map<String, String> everywhere) {
        this.everywhere = everywhere;
    }

    /** An argument as this machine can take it. */
    String onLoopback(String member, String text) {
        return ADDRESS.matcher(text)
                .replaceAll(address -> Matcher.quoteReplacement(address.group(1) + "://"
                        + (NAME.matcher(address.group(2)).find() ? address.group(2) : "127.0.0.1") + ":"
                        + port(member, address.group(2), Integer.parseInt(address.group(3)))));
    }

    /** The port on this machine. */
    int port(String member, String host, int port) {
        String reached = host.equals("0.0.0.0") ? everywhere.getOrDefault(member, host) : host;
        String key = reached.equals("127.0.0.1") ? member + "/" + reached : reached;
        return ports.computeIfAbsent(key + ":" + port, any -> Ports.free().client());
    }
}
