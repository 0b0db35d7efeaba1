package dev.quoin.core.etcdformat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.core.cluster.Alarms;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.ClusterVersion;
import dev.quoin.core.cluster.EtcdJson;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.RevisionBump;
import dev.quoin.core.store.RevisionLoader;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.auth.Role;
import dev.quoin.protocol.auth.User;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.Member;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Fills an empty storage backend from an etcd database, with only a few rows in memory. Used by one thread. */
public final class Restorer {
    private final EtcdFile file;
    private final RevisionLoader loader;

    /** The revision of the last row in the key bucket, or 0 if it has none. */
    private final long lastRevision;

    private Restorer(EtcdFile file, RevisionLoader loader, long lastRevision) {
        this.file = file;
        this.loader = loader;
        this.lastRevision = lastRevision;
    }

    /**
     * The parameters of the restored store.
     *
     * @param index the applied index
     * @param term the term of that entry
     * @param bumpRevision the amount added to the current revision; if positive, all history is marked as compacted
     * @param members the members, or null to use those of the file
     * @param configuration the Raft configuration at {@code index}, which determines which of the file's members are
     *     kept. If null, the configuration is derived from the members
     */
    public record Target(
            long index,
            long term,
            long bumpRevision,
            @Nullable List<Member> members,
            @Nullable Membership configuration) {
        /** Creates a target whose configuration is derived from the members. */
        public Target(long index, long term, long bumpRevision, @Nullable List<Member> members) {
            this(index, term, bumpRevision, members, null);
        }
    }

    /**
     * Fills a backend.
     *
     * @param progress periodically receives the number of bytes read so far
     * @throws IOException naming the invalid file, page or row
     */
    public static void run(EtcdFile file, StorageBackend backend, Target target, LongConsumer progress)
            throws IOException {
        SourceVersion.requireReadable(file);
        KeyImport keys = new KeyImport(file, progress);
        try (RevisionLoader loader = keys.load(backend)) {
            Restorer restorer = new Restorer(file, loader, keys.lastRevision());
            file.rows(EtcdBuckets.LEASE, restorer::lease);
            file.rows(EtcdBuckets.ALARM, restorer::alarm);
            file.rows(EtcdBuckets.CLUSTER, restorer::cluster);
            file.rows(EtcdBuckets.AUTH, restorer.copy(Tables.AUTH));
            file.rows(EtcdBuckets.AUTH_USERS, restorer::user);
            file.rows(EtcdBuckets.AUTH_ROLES, restorer::role);
            restorer.members(target);
            loader.finish(restorer.end(target));
        }
    }

    private void bump(long revision) {
        RevisionBump.write(loader.rows(Long.BYTES), revision);
        loader.pass(revision);
    }

    private void put(Table table, ByteBuffer key, byte[] value) {
        loader.rows(key.remaining() + value.length).put(table, Keys.copy(key), value);
    }

    private void lease(ByteBuffer key, ByteBuffer value) {
        if (key.remaining() != Long.BYTES) {
            throw new IllegalArgumentException("lease id has " + key.remaining() + " bytes, expected 8");
        }
        put(Tables.LEASE, key, parsed("a lease", () -> LeaseCodec.fromEtcd(key.getLong(key.position()), value)));
    }

    private void alarm(ByteBuffer key, ByteBuffer value) {
        AlarmMember alarm = parsed("an alarm", () -> AlarmMember.parseFrom(key.duplicate()));
        byte[] row = Alarms.row(alarm);
        loader.rows(row.length).put(Tables.ALARM, row, Keys.EMPTY);
    }

    private void cluster(ByteBuffer key, ByteBuffer value) {
        if (key.equals(ByteBuffer.wrap(EtcdBuckets.CLUSTER_VERSION))) {
            String version = US_ASCII.decode(value.duplicate()).toString();
            if (!version.matches("[0-9]{1,9}\\.[0-9]{1,9}\\.[0-9]{1,9}.*")) {
                throw new IllegalArgumentException("is not a version, expected one like 3.7.0");
            }
            ClusterTable.version(loader.rows(version.length()), ClusterVersion.served(version));
        }
    }

    private EtcdFile.RowReader copy(Table table) {
        return (key, value) -> put(table, key, Keys.copy(value));
    }

    private void user(ByteBuffer key, ByteBuffer value) {
        User user = parsed("a user", () -> User.parseFrom(value.duplicate()));
        requireName(key, user.getName().asReadOnlyByteBuffer());
        put(Tables.AUTH_USER, key, Keys.copy(value));
    }

    private void role(ByteBuffer key, ByteBuffer value) {
        Role role = parsed("a role", () -> Role.parseFrom(value.duplicate()));
        requireName(key, role.getName().asReadOnlyByteBuffer());
        put(Tables.AUTH_ROLE, key, Keys.copy(value));
    }

    private static void requireName(ByteBuffer key, ByteBuffer name) {
        if (!key.equals(name)) {
            throw new IllegalArgumentException("has a different name, expected the name in the row key");
        }
    }

    private interface Parsing<T> {
        T parse() throws InvalidProtocolBufferException;
    }

    private static <T> T parsed(String what, Parsing<T> parsing) {
        try {
            return parsing.parse();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("cannot be decoded, expected " + what, e);
        }
    }

    private void members(Target target) throws IOException {
        List<Member> given = target.members();
        if (given != null) {
            write(given, configuration(given));
            if (sourceAwaitsAny(given)) {
                ClusterHistory.markSourceAwaitsMember(loader.rows(0));
            }
            return;
        }
        EtcdMembers stored = new EtcdMembers(file);
        Membership known = target.configuration();
        Membership configuration = known == null ? stored.configuration() : known;
        file.directoryIds()
                .forEach((id, directoryId) -> ClusterTable.directoryId(loader.rows(2 * Long.BYTES), id, directoryId));
        stored.removed(configuration).forEach(id -> ClusterTable.remove(loader.rows(Long.BYTES), id));
        file.rows(EtcdBuckets.CLUSTER, this::downgrade);
        write(stored.members(configuration), configuration);
    }

    private boolean sourceAwaitsAny(List<Member> founders) {
        try {
            EtcdMembers source = new EtcdMembers(file);
            return founders.stream().anyMatch(founder -> source.awaits(founder.getID()));
        } catch (IOException e) {
            // A restore does not need these rows, so their damage must not prevent it. True is the safe result.
            return true;
        }
    }

    private void write(List<Member> members, Membership configuration) {
        for (Member member : members) {
            ClusterTable.put(loader.rows(member.getSerializedSize()), member);
        }
        ClusterTable.configuration(loader.rows(0), configuration);
    }

    /** Copies a downgrade in progress. Not called for a new cluster, which does not inherit the downgrade. */
    private void downgrade(ByteBuffer key, ByteBuffer value) {
        if (key.equals(ByteBuffer.wrap(EtcdBuckets.DOWNGRADE))) {
            String target = EtcdJson.downgradeTarget(Keys.copy(value));
            if (SourceVersion.isPendingDowngrade(target)) {
                ClusterTable.downgrade(loader.rows(target.length()), target);
            }
        }
    }

    private static Membership configuration(List<Member> members) {
        Set<Long> voters = new HashSet<>();
        Set<Long> learners = new HashSet<>();
        members.forEach(member -> (member.getIsLearner() ? learners : voters).add(member.getID()));
        return new Membership(voters, learners, Set.of(), Set.of(), false);
    }

    private RevisionLoader.End end(Target target) throws IOException {
        Long compacted = file.compacted();
        Long done = file.compactedDone();
        long floor = compacted == null ? 0 : compacted;
        if (target.bumpRevision() > 0) {
            // An empty store is at revision 1, but etcdutl adds the bump to revision 0 in that case. Do the same.
            long bumped = Math.addExact(Math.max(lastRevision, floor), target.bumpRevision());
            bump(bumped);
            compacted = bumped;
        }
        long revision = Math.max(loader.revision(), floor);
        return new RevisionLoader.End(revision, compacted, done, target.index(), target.term());
    }
}
