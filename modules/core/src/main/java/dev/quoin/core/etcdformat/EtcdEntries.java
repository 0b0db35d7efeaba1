package dev.quoin.core.etcdformat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.consensus.LoggedEntry.Kind;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.core.cluster.ChangeContext;
import dev.quoin.core.cluster.ClusterVersion;
import dev.quoin.core.cluster.EtcdJson;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.raft.ConfChange;
import dev.quoin.protocol.raft.ConfChangeType;
import dev.quoin.protocol.raft.ConfChangeV2;
import dev.quoin.protocol.raft.Entry;
import dev.quoin.protocol.raft.EntryType;
import java.util.List;
import java.util.Map;

/**
 * Converts log entries between etcd's format and Quoin's. Requests are encoded the same way in both formats, with one
 * exception: etcd versions before 3.6 use v2 requests to set member attributes and the cluster version. Membership
 * changes differ in their context. The context is JSON in etcd, and an encoded {@code Member} message in Quoin.
 */
final class EtcdEntries {
    private static final byte[] NO_DATA = new byte[0];

    private EtcdEntries() {}

    /**
     * Converts an entry from etcd's format.
     *
     * @param directoryIds the data directory IDs stored in the database
     * @throws IllegalArgumentException naming the entry that cannot be decoded
     */
    static LoggedEntry fromEtcd(Entry entry, Map<Long, Long> directoryIds) {
        try {
            return switch (entry.getType()) {
                case EntryNormal ->
                    logged(
                            entry,
                            Kind.COMMAND,
                            List.of(),
                            DirectoryIds.of(SourceVersion.served(V2Requests.toV3(entry.getData())), directoryIds)
                                    .toByteArray());
                case EntryConfChange -> {
                    ConfChange change = ConfChange.parseFrom(entry.getData());
                    yield changes(entry, List.of(fromEtcd(change.getType(), change.getNodeId(), change.getContext())));
                }
                case EntryConfChangeV2 -> changes(entry, fromEtcd(ConfChangeV2.parseFrom(entry.getData())));
            };
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "entry " + entry.getIndex() + " of the log cannot be decoded: " + e.getMessage(), e);
        }
    }

    private static LoggedEntry changes(Entry entry, List<MemberChange> changes) {
        return logged(entry, Kind.MEMBER_CHANGES, changes, NO_DATA);
    }

    private static LoggedEntry logged(Entry entry, Kind kind, List<MemberChange> changes, byte[] data) {
        return new LoggedEntry(entry.getIndex(), entry.getTerm(), kind, changes, data);
    }

    /**
     * Converts the membership changes of one entry. Each change gets the entry's context. An empty list ends a joint
     * configuration.
     */
    private static List<MemberChange> fromEtcd(ConfChangeV2 change) {
        return change.getChangesList().stream()
                .map(single -> fromEtcd(single.getType(), single.getNodeId(), change.getContext()))
                .toList();
    }

    private static MemberChange fromEtcd(ConfChangeType type, long id, ByteString context) {
        MemberChange.Kind kind = switch (type) {
            case ConfChangeAddNode -> MemberChange.Kind.ADD_VOTER;
            case ConfChangeAddLearnerNode -> MemberChange.Kind.ADD_LEARNER;
            case ConfChangeRemoveNode -> MemberChange.Kind.REMOVE;
            case ConfChangeUpdateNode -> MemberChange.Kind.UPDATE;
        };
        return new MemberChange(kind, id, contextFromEtcd(id, context).toByteArray());
    }

    /**
     * Converts the context of a membership change. Quoin represents a promotion as an addition with an empty context.
     */
    private static ByteString contextFromEtcd(long id, ByteString json) {
        return json.isEmpty() || EtcdJson.promotes(json.toByteArray())
                ? ByteString.EMPTY
                : EtcdJson.member(id, json.toByteArray()).toBuilder()
                        .clearName()
                        .build()
                        .toByteString();
    }

    /**
     * Converts an entry to etcd's format.
     *
     * @param version the highest cluster version that the converted entry may set
     */
    static Entry toEtcd(LoggedEntry entry, String version) {
        try {
            boolean command = entry.kind() == Kind.COMMAND;
            boolean single = entry.changes().size() == 1;
            return Entry.newBuilder()
                    .setType(
                            command
                                    ? EntryType.EntryNormal
                                    : single ? EntryType.EntryConfChange : EntryType.EntryConfChangeV2)
                    .setIndex(entry.index())
                    .setTerm(entry.term())
                    .setData(command ? request(entry.data(), version) : changes(entry.changes()))
                    .build();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("entry " + entry.index() + " of the log cannot be decoded", e);
        }
    }

    private static ByteString changes(List<MemberChange> changes) throws InvalidProtocolBufferException {
        if (changes.size() == 1) {
            MemberChange change = changes.getFirst();
            return ConfChange.newBuilder()
                    .setType(type(change))
                    .setNodeId(change.memberId())
                    .setContext(contextToEtcd(change))
                    .build()
                    .toByteString();
        }
        ConfChangeV2.Builder all = ConfChangeV2.newBuilder();
        if (!changes.isEmpty()) {
            all.setContext(contextToEtcd(changes.getFirst()));
        }
        changes.forEach(change -> all.addChangesBuilder().setType(type(change)).setNodeId(change.memberId()));
        return all.build().toByteString();
    }

    private static ConfChangeType type(MemberChange change) {
        return switch (change.kind()) {
            case ADD_VOTER -> ConfChangeType.ConfChangeAddNode;
            case ADD_LEARNER -> ConfChangeType.ConfChangeAddLearnerNode;
            case REMOVE -> ConfChangeType.ConfChangeRemoveNode;
            case UPDATE -> ConfChangeType.ConfChangeUpdateNode;
        };
    }

    private static ByteString request(byte[] logged, String version) throws InvalidProtocolBufferException {
        byte[] command = logged.length == 0 ? logged : LoggedRequests.toV3(logged);
        InternalRaftRequest request = InternalRaftRequest.parseFrom(command);
        if (!request.hasClusterVersionSet()
                || !ClusterVersion.isAbove(request.getClusterVersionSet().getVer(), version)) {
            return ByteString.copyFrom(command);
        }
        InternalRaftRequest.Builder lower = request.toBuilder();
        lower.getClusterVersionSetBuilder().setVer(version);
        return lower.build().toByteString();
    }

    private static ByteString contextToEtcd(MemberChange change) throws InvalidProtocolBufferException {
        return ByteString.copyFrom(ChangeContext.forEtcd(change));
    }
}
