package dev.quoin.core.cost;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quoin.core.caller.Hosts;
import dev.quoin.protocol.method.EtcdMethods;

/**
 * Identifies a row of the cost table.
 *
 * @param prefix has one character for each byte
 */
public record CostKey(String user, String client, String method, String prefix) {
    /** Replaces a column in the rows that collect light rows. */
    static final String OTHERS = "(others)";

    /** Bounds the size of a row. The name of a user has no limit, and an address may be the path of a socket. */
    static final int MAX_NAME_LENGTH = 128;

    private static final String ETCD_SERVICES = "/etcdserverpb.";

    /** Returns the key for a client's address with or without a port, and for the first bytes of a key. */
    static CostKey of(String user, String address, String method, byte[] key, int prefixLength) {
        return new CostKey(
                shorten(user), shorten(Hosts.of(address)), method, new String(key, 0, prefixLength, ISO_8859_1));
    }

    private static String shorten(String name) {
        return name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH);
    }

    /** Returns {@code Put} for a method of etcd's main services, and {@code Health.Check} for any other. */
    public static String methodName(EtcdMethods method) {
        String path = method.path();
        int slash = path.lastIndexOf('/');
        return path.startsWith(ETCD_SERVICES)
                ? path.substring(slash + 1)
                : path.substring(path.lastIndexOf('.') + 1).replace('/', '.');
    }

    /** Returns the key with the parent of its prefix, or with {@link #OTHERS} if the prefix has none. */
    CostKey withParentPrefix() {
        int slash = prefix.lastIndexOf('/', prefix.length() - 2);
        return new CostKey(user, client, method, slash <= 0 ? OTHERS : prefix.substring(0, slash + 1));
    }
}
