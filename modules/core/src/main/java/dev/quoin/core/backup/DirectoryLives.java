package dev.quoin.core.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.storage.ReadView;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.LifeField;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.membership.ClusterMemberAttrSetRequest;
import dev.quoin.protocol.rpc.Member;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/**
 * The data directory IDs of the members, by member ID. etcd has no such IDs, so an export stores them in a
 * row that etcd ignores. The members then still recognize each other after the directory is imported again.
 */
final class DirectoryLives {
    private static final int PAIR = 2 * Long.BYTES;

    private DirectoryLives() {}

    /** Encodes pairs of member ID and directory ID. The exported member may not have published its own ID yet. */
    static byte[] row(ReadView view, long member, long life) {
        Map<Long, Long> lives = new TreeMap<>();
        for (Member known : ClusterTable.members(view)) {
            lives.put(known.getID(), ClusterTable.life(view, known.getID()));
        }
        lives.put(member, life);
        lives.values().removeIf(none -> none == 0);
        ByteBuffer row = ByteBuffer.allocate(PAIR * lives.size());
        lives.forEach((id, told) -> row.putLong(id).putLong(told));
        return row.array();
    }

    /**
     * Decodes the row.
     *
     * @throws IllegalArgumentException if the row is truncated
     */
    static Map<Long, Long> read(byte[] row) {
        if (row.length % PAIR != 0) {
            throw new IllegalArgumentException("has " + row.length + " bytes, expected a multiple of " + PAIR);
        }
        Map<Long, Long> lives = new TreeMap<>();
        for (ByteBuffer rest = ByteBuffer.wrap(row); rest.hasRemaining(); ) {
            lives.put(rest.getLong(), rest.getLong());
        }
        return lives;
    }

    /**
     * Sets the directory ID in a logged request that publishes member attributes. An etcd member that ran on the
     * directory published its name without an ID. If the database has no directory IDs, all directories are new, and
     * the IDs in the log are obsolete.
     */
    static ByteString of(ByteString command, Map<Long, Long> lives) throws InvalidProtocolBufferException {
        InternalRaftRequest request = InternalRaftRequest.parseFrom(command);
        if (!request.hasClusterMemberAttrSet()) {
            return command;
        }
        ClusterMemberAttrSetRequest told = request.getClusterMemberAttrSet();
        long life = lives.isEmpty() ? 0 : LifeField.of(told);
        long known = life == 0 ? lives.getOrDefault(told.getMemberID(), 0L) : life;
        return request.toBuilder()
                .setClusterMemberAttrSet(LifeField.with(told, known))
                .build()
                .toByteString();
    }
}
