package dev.quoin.tests.deployment;

import dev.quoin.tests.harness.Ports;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maps the addresses in a three-machine configuration to free loopback ports. Each member gets its own ports for local
 * addresses such as 127.0.0.1. Host names are kept, because a hosts file resolves them to this machine.
 */
final class Addresses {
    /** The suffix of a name that pods in other namespaces can resolve. */
    static final String NAMESPACE = ".default.svc";

    private static final Pattern NAME = Pattern.compile("[a-z]");
    private static final Pattern ADDRESS = Pattern.compile("(https?)://([a-z0-9.-]+):(\\d+)");

    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<String, String> everywhere;

    /**
     * @param everywhere maps each member name to the host at which peers reach that member if the member listens on
     *     0.0.0.0
     */
    Addresses(Map<String, String> everywhere) {
        this.everywhere = everywhere;
    }

    /** Rewrites the URLs in an argument for this machine. */
    String onLoopback(String member, String text) {
        return ADDRESS.matcher(text)
                .replaceAll(address -> Matcher.quoteReplacement(address.group(1) + "://"
                        + (NAME.matcher(address.group(2)).find() ? address.group(2) : "127.0.0.1") + ":"
                        + port(member, address.group(2), Integer.parseInt(address.group(3)))));
    }

    /** Returns the local port assigned to an address. */
    int port(String member, String host, int port) {
        String reached = host.equals("0.0.0.0") ? everywhere.getOrDefault(member, host) : host.replace(NAMESPACE, "");
        String key = reached.equals("127.0.0.1") ? member + "/" + reached : reached;
        return ports.computeIfAbsent(key + ":" + port, any -> Ports.free().client());
    }
}
