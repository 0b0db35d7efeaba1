package dev.quoin.core.cost;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Chooses the prefix under which a key is counted. It is the key's first two path segments, without the last segment,
 * which is the key's own name.
 *
 * <p>All calls of Kubernetes have one user, so its keys get longer prefixes that end after the namespace:
 * {@code /registry/pods/NAMESPACE/} and {@code /registry/GROUP/RESOURCE/NAMESPACE/}. OpenShift's keys have the same
 * layout below other roots.
 */
public final class KeyPrefix {
    /** The limit for a prefix in bytes. It holds a namespace of the maximum length below a usual API group. */
    public static final int MAX_BYTES = 128;

    private static final byte[][] KUBERNETES_ROOTS = {
        ascii("/registry/"), ascii("/kubernetes.io/"), ascii("/openshift.io/")
    };
    /** Has the directories {@code specs} and {@code endpoints}, like an API group. */
    private static final byte[] SERVICES = ascii("services/");

    private KeyPrefix() {}

    private static byte[] ascii(String text) {
        return text.getBytes(US_ASCII);
    }

    /** Returns the length of the prefix of a key's first {@code limit} bytes. */
    public static int length(byte[] key, int limit) {
        int end = Math.min(limit, MAX_BYTES);
        int first = segmentEnd(key, 1, end, 0);
        int second = first == 0 ? 0 : segmentEnd(key, first, end, first);
        if (second == first || !isKubernetesRoot(key, first)) {
            return second;
        }
        int third = segmentEnd(key, second, end, second);
        return isGroup(key, first, second) ? segmentEnd(key, third, end, third) : third;
    }

    private static int segmentEnd(byte[] key, int from, int end, int otherwise) {
        for (int at = from; at < end; at++) {
            if (key[at] == '/') {
                return at + 1;
            }
        }
        return otherwise;
    }

    private static boolean isKubernetesRoot(byte[] key, int length) {
        for (byte[] root : KUBERNETES_ROOTS) {
            if (root.length == length && Arrays.equals(key, 0, length, root, 0, length)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isGroup(byte[] key, int from, int to) {
        for (int at = from; at < to; at++) {
            if (key[at] == '.') {
                return true;
            }
        }
        return Arrays.equals(key, from, to, SERVICES, 0, SERVICES.length);
    }

    /**
     * Returns the number of bytes that all keys of a range share. The later pages of a list begin inside a namespace,
     * but must be counted for the whole resource.
     *
     * @param end holds the range's end between {@code from} and {@code to}
     */
    static int sharedBytes(byte[] key, ByteBuffer end, int from, int to) {
        int most = Math.min(key.length, to - from);
        int shared = 0;
        while (shared < most && key[shared] == end.get(from + shared)) {
            shared++;
        }
        boolean endsAfterPrefix = shared < most && from + shared + 1 == to && key[shared] + 1 == end.get(to - 1);
        return endsAfterPrefix ? shared + 1 : shared;
    }
}
