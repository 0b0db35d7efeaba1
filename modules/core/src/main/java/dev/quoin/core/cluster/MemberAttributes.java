package dev.quoin.core.cluster;

import dev.quoin.api.storage.WriteTxn;
import dev.quoin.protocol.membership.Attributes;
import dev.quoin.protocol.membership.ClusterMemberAttrSetRequest;
import dev.quoin.protocol.rpc.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the request with which a member publishes its name and its client URLs. */
public final class MemberAttributes {
    private static final Logger LOG = LoggerFactory.getLogger(MemberAttributes.class);

    private MemberAttributes() {}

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
