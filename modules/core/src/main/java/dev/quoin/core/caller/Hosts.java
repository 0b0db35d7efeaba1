package dev.quoin.core.caller;

/** Extracts the host from a client's address. Costs, limits and referrals all identify a client by this host. */
public final class Hosts {
    private Hosts() {}

    /** Returns an address without its port, and an IPv6 address also without its brackets and zone. */
    public static String of(String remoteAddress) {
        int end = lengthWithoutPort(remoteAddress);
        if (end < 2 || remoteAddress.charAt(0) != '[' || remoteAddress.charAt(end - 1) != ']') {
            return remoteAddress.substring(0, end);
        }
        int zone = remoteAddress.indexOf('%');
        return remoteAddress.substring(1, zone < 0 ? end - 1 : zone);
    }

    /** Returns the length of an address without its port. Addresses that agree in that part have the same host. */
    public static int lengthWithoutPort(String remoteAddress) {
        int colon = remoteAddress.lastIndexOf(':');
        return colon < 0 ? remoteAddress.length() : colon;
    }
}
