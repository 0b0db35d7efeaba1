package dev.quoin.core.cluster;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.protocol.membership.Attributes;
import dev.quoin.protocol.membership.ClusterMemberAttrSetRequest;
import dev.quoin.protocol.rpc.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds and applies the request with which a member publishes its name, its client URLs and the IDs that it knows. */
public final class MemberAttributes {
    private static final Logger LOG = LoggerFactory.getLogger(MemberAttributes.class);

    private MemberAttributes() {}

    /** Returns the request of a member with the given state. */
    public static ClusterMemberAttrSetRequest request(MemberInfo self, ReadView view) {
        Attributes.Builder attributes =
                Attributes.newBuilder().setName(self.name()).addAllClientUrls(self.clientUrls());
        ClusterMemberAttrSetRequest request = ClusterMemberAttrSetRequest.newBuilder()
                .setMemberID(self.id())
                .setMemberAttributes(
                        self.directoryId() == 0
                                ? attributes
                                : SharedIds.of(self, view).attachTo(attributes))
                .build();
        return DirectoryIdField.with(request, self.directoryId());
    }

    /** Applies a request, unless another data directory ID is on record for its member. */
    public static void apply(WriteTxn txn, ClusterMemberAttrSetRequest request) {
        long id = request.getMemberID();
        Member member = ClusterTable.member(txn, id);
        if (member == null) {
            return;
        }
        long known = ClusterTable.directoryId(txn, id);
        long directoryId = DirectoryIdField.of(request);
        if (known != 0 && known != directoryId) {
            LOG.warn("ignoring attributes of member {}: its data directory ID has changed", Long.toHexString(id));
            return;
        }
        Attributes attributes = request.getMemberAttributes();
        if (directoryId != 0) {
            ClusterHistory.pin(txn);
            ClusterTable.directoryId(txn, id, directoryId);
            SharedIds shared = SharedIds.in(attributes);
            if (shared != null) {
                shared.mergeInto(txn);
            }
        }
        ClusterTable.put(
                txn,
                member.toBuilder()
                        .setName(attributes.getName())
                        .clearClientURLs()
                        .addAllClientURLs(attributes.getClientUrlsList())
                        .build());
    }
}
