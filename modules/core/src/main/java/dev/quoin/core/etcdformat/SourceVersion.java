package dev.quoin.core.etcdformat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.core.cluster.ClusterVersion;
import dev.quoin.protocol.internal.InternalRaftRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which etcd versions a snapshot or a data directory may come from. The cluster version that is stored for such
 * data must be one that Quoin serves, or else no member could join, and etcd 3.7 could not take the data back.
 */
final class SourceVersion {
    private SourceVersion() {}

    /** Refuses a database whose storage version or cluster version is too new. */
    static void requireReadable(EtcdFile file) throws IOException {
        List<String> versions = new ArrayList<>(List.of(file.storageVersion()));
        file.rows(EtcdBuckets.CLUSTER, (key, value) -> {
            if (key.equals(ByteBuffer.wrap(EtcdBuckets.CLUSTER_VERSION))) {
                versions.add(US_ASCII.decode(value.duplicate()).toString());
            }
        });
        for (String version : versions) {
            if (!ClusterVersion.isReadable(version)) {
                throw new IOException(file.path() + ": " + refusal(version));
            }
        }
    }

    /** Returns false if there is no target, or if storing the served version has already reached it. */
    static boolean isPendingDowngrade(String target) {
        return !target.isEmpty() && ClusterVersion.isAbove(ClusterVersion.SERVED, target);
    }

    /**
     * Converts a request that a stopped etcd member has not applied yet. Other members may have applied it before their
     * import, so it must have the same effect as the import of their databases.
     *
     * @throws UnsupportedOperationException if it sets a version that is too new
     */
    static ByteString served(ByteString logged) throws InvalidProtocolBufferException {
        InternalRaftRequest.Builder request = InternalRaftRequest.parseFrom(logged).toBuilder();
        if (request.hasClusterVersionSet()) {
            String version = request.getClusterVersionSet().getVer();
            if (!ClusterVersion.isReadable(version)) {
                throw new UnsupportedOperationException("the WAL " + refusal(version));
            }
            request.getClusterVersionSetBuilder().setVer(ClusterVersion.served(version));
        } else if (request.hasDowngradeInfoSet()
                && !isPendingDowngrade(request.getDowngradeInfoSet().getVer())) {
            request.getDowngradeInfoSetBuilder().clearEnabled().clearVer();
        } else {
            return logged;
        }
        return request.build().toByteString();
    }

    private static String refusal(String version) {
        String newest = ClusterVersion.minor(ClusterVersion.NEWEST_READABLE);
        return "has data of etcd " + ClusterVersion.minor(version) + ", and this release reads that of " + newest
                + " and earlier: downgrade the etcd cluster to " + newest
                + " first, one minor version at a time, and then use its data";
    }
}
