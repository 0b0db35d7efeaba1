package dev.quoin.core.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.List;

/** Derives member and cluster IDs as etcd does: the first 8 bytes of a SHA-1. */
public final class ClusterIds {
    private ClusterIds() {}

    /** Returns the ID of a founding member, hashed from its sorted peer URLs and the cluster token. */
    public static long member(List<String> peerUrls, String clusterToken) {
        return first(sha1().digest((joined(peerUrls) + clusterToken).getBytes(UTF_8)));
    }

    /** Returns the ID of a member added later. The time is hashed too, so that reused URLs get a new ID. */
    public static long addedMember(List<String> peerUrls, String clusterToken, long unixSeconds) {
        return first(sha1().digest((joined(peerUrls) + clusterToken + unixSeconds).getBytes(UTF_8)));
    }

    /** Returns the cluster ID, hashed from the founding members' IDs in unsigned order. */
    public static long cluster(Collection<Long> memberIds) {
        MessageDigest digest = sha1();
        memberIds.stream()
                .sorted(Long::compareUnsigned)
                .forEach(id -> digest.update(
                        ByteBuffer.allocate(Long.BYTES).putLong(id).flip()));
        return first(digest.digest());
    }

    private static String joined(List<String> peerUrls) {
        return String.join("", peerUrls.stream().sorted().toList());
    }

    private static long first(byte[] digest) {
        return ByteBuffer.wrap(digest).getLong();
    }

    private static MessageDigest sha1() {
        try {
            return MessageDigest.getInstance("SHA-1");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-1", e);
        }
    }
}
