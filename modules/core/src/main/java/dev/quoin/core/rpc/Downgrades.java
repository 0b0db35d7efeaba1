package dev.quoin.core.rpc;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.read.LocalState;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.response.ResponseHeaders;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.membership.DowngradeInfoSetRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DowngradeInfo;
import dev.quoin.protocol.rpc.DowngradeRequest;
import dev.quoin.protocol.rpc.DowngradeResponse;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;

/**
 * Handles downgrade requests. No Quoin version serves an older etcd API, so every target version is rejected. However,
 * an etcd member of the same cluster may have started a downgrade. A client can cancel that downgrade through this
 * member. As in etcd, cancelling succeeds even if no downgrade is in progress.
 */
final class Downgrades {
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+(\\.\\d+)?([-+][0-9A-Za-z.+-]+)?");

    private final Store store;
    private final ResponseHeaders headers;
    private final Proposer proposer;

    Downgrades(LocalState state, Proposer proposer) {
        this.store = state.store();
        this.headers = state.headers();
        this.proposer = proposer;
    }

    void register(ApiMethods methods) {
        methods.unary(EtcdMethods.MAINTENANCE_DOWNGRADE, this::reply);
    }

    /** Returns the downgrade information for a Status response. */
    static DowngradeInfo info(ReadView state) {
        String target = ClusterTable.downgrade(state);
        return target == null
                ? DowngradeInfo.getDefaultInstance()
                : DowngradeInfo.newBuilder()
                        .setEnabled(true)
                        .setTargetVersion(target)
                        .build();
    }

    private void reply(Call call, Caller caller, ByteBuffer message) {
        DowngradeRequest request = Decoding.parse(() -> DowngradeRequest.parseFrom(message));
        switch (request.getAction()) {
            case VALIDATE, ENABLE -> CallResponses.fail(call, refusal(request.getVersion()));
            case CANCEL -> cancel(call, caller);
            case UNRECOGNIZED -> call.fail(StatusCode.UNKNOWN, "etcdserver: unknown method");
        }
    }

    private void cancel(Call call, Caller caller) {
        try (StoreView view = store.openView()) {
            if (ClusterTable.downgrade(view.backend()) == null) {
                cancelled(call);
                return;
            }
        }
        byte[] end = DowngradeInfoSetRequest.getDefaultInstance().toByteArray();
        proposer.propose(
                Proposal.of(caller, InternalRaftRequest.DOWNGRADE_INFO_SET_FIELD_NUMBER, ByteBuffer.wrap(end)),
                outcome -> {
                    EtcdError error = outcome.error();
                    if (error == null) {
                        call.loop().execute(() -> cancelled(call));
                    } else {
                        CallResponses.fail(call, error);
                    }
                });
    }

    private void cancelled(Call call) {
        try (StoreView view = store.openView()) {
            DowngradeResponse.Builder response =
                    DowngradeResponse.newBuilder().setHeader(headers.message(view.revision()));
            String version = ClusterTable.version(view.backend());
            if (version != null) {
                response.setVersion(version.substring(0, version.lastIndexOf('.')));
            }
            CallResponses.send(call, response.build());
        }
    }

    private static EtcdError refusal(String version) {
        return VERSION.matcher(version).matches()
                ? EtcdError.INVALID_DOWNGRADE_TARGET_VERSION
                : EtcdError.WRONG_DOWNGRADE_VERSION_FORMAT;
    }
}
