package dev.quoin.server.config;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the address that etcd advertises if it listens on all addresses, and no advertised URL is set. */
final class DefaultRoute {
    private static final Path ROUTES = Path.of("/proc/net/route");
    private static final String ANY = "00000000";
    private static final int DESTINATION = 1;
    private static final int MASK = 7;

    private DefaultRoute() {}

    /** Returns the URL that etcd advertises for a port. */
    static Optional<String> url(int port) {
        return address().map(host -> "http://" + host + ":" + port);
    }

    /** Returns the first IPv4 address of the default route's interface. As in etcd, this works only on Linux. */
    private static Optional<String> address() {
        try {
            for (String line : Files.readAllLines(ROUTES)) {
                String[] columns = line.split("\t");
                if (columns.length > MASK && columns[DESTINATION].equals(ANY) && columns[MASK].equals(ANY)) {
                    // The JDK lists an interface's addresses in reverse order.
                    return Optional.ofNullable(NetworkInterface.getByName(columns[0]))
                            .flatMap(device -> device.inetAddresses()
                                    .filter(Inet4Address.class::isInstance)
                                    .map(InetAddress::getHostAddress)
                                    .reduce((later, earlier) -> earlier));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
