package dev.quoin.core.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.ResponseHeader;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The peer RPC with which a joining member fetches the cluster ID and the member list. */
public final class MembersRpc {
    /** The name of the RPC. */
    public static final String METHOD = "members";

    /** The refusal of a request from another cluster. It has no status code of its own, so its text is the format. */
    private static final Pattern OTHER_CLUSTER =
            Pattern.compile("cluster ID mismatch: this is ([1-9a-f][0-9a-f]{0,15})");

    private MembersRpc() {}

    /**
     * Registers the handler. It responds from the local state, which may be stale.
     *
     * @param removalsAreDurable returns false while a crash could undo the removal of a voter
     */
    public static void respond(PeerHub hub, Store store, ResponseHeader header, BooleanSupplier removalsAreDurable) {
        hub.respond(METHOD, (request, respond) -> {
            try (StoreView view = store.openView()) {
                // Open the view first, so that the check covers every removal in it.
                if (request.length > 0 && !removalsAreDurable.getAsBoolean()) {
                    respond.done(new byte[0]);
                    return;
                }
                ClusterHistory history = ClusterHistory.of(view.backend());
                MemberListResponse.Builder list = MemberListResponse.newBuilder()
                        .setHeader(header)
                        .addAllMembers(ClusterTable.members(view.backend()));
                if (history != null && history.restored()) {
                    list = PrivateFields.varint(list, 1);
                }
                respond.done(list.build().toByteArray());
            }
        });
    }

    /** Queries the Quoin or etcd member at a URL. A Quoin member of another cluster reports only its cluster ID. */
    public static CompletableFuture<KnownCluster> query(PeerTransport transport, URI peer) {
        return query(transport, peer, new byte[0]);
    }

    private static CompletableFuture<KnownCluster> query(PeerTransport transport, URI peer, byte[] request) {
        CompletableFuture<KnownCluster> result = new CompletableFuture<>();
        new FallbackPeerRpcClient().query(transport, peer, METHOD, request, new Completion<>() {
            @Override
            public void done(byte[] respond) {
                try {
                    MemberListResponse list = MemberListResponse.parseFrom(respond);
                    result.complete(new KnownCluster(
                            list.getHeader().getClusterId(),
                            list.getMembersList().stream().map(KnownMember::of).toList(),
                            isRestored(list),
                            PrivateFields.isIn(list)));
                } catch (InvalidProtocolBufferException e) {
                    result.completeExceptionally(e);
                }
            }

            @Override
            public void failed(ClusterException cause) {
                Matcher other = OTHER_CLUSTER.matcher(String.valueOf(cause.getMessage()));
                if (other.find()) {
                    long id = Long.parseUnsignedLong(other.group(1), 16);
                    result.complete(new KnownCluster(id, List.of(), false, false));
                } else {
                    result.completeExceptionally(cause);
                }
            }
        });
        return result;
    }

    /**
     * Queries a member as {@link #query} does. The list is empty while a crash of that member could undo the removal of
     * a voter. etcd members and earlier releases always return their list.
     */
    public static CompletableFuture<KnownCluster> queryDurable(PeerTransport transport, URI peer) {
        return query(transport, peer, new byte[] {1});
    }

    /**
     * Returns true if a list comes from a restored Quoin member whose cluster has not started yet. In Quoin, only a
     * restore gives a member a name before the member has published its client URLs. etcd names its founders at once,
     * but its response has no member ID.
     */
    private static boolean isRestored(MemberListResponse list) {
        return list.getHeader().getMemberId() != 0
                && list.getMembersCount() > 0
                && list.getMembersList().stream()
                        .allMatch(member -> !member.getName().isEmpty() && member.getClientURLsCount() == 0);
    }
}
