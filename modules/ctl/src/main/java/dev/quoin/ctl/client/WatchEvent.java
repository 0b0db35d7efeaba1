package dev.quoin.ctl.client;

import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.WatchResponse;
import io.grpc.Status;

/**
 * A notification from a watch.
 *
 * @param response the events, progress notification or cancellation
 * @param failure the reason why the watch ended, as a byte string; empty if the watch is still active
 */
public record WatchEvent(WatchResponse response, String failure) {

    static WatchEvent of(WatchResponse response) {
        return new WatchEvent(response, response.getCanceled() ? reason(response) : "");
    }

    private static String reason(WatchResponse response) {
        if (response.getCompactRevision() != 0) {
            return EtcdError.COMPACTED.text();
        }
        return response.getCancelReason().isEmpty()
                ? EtcdError.FUTURE_REV.text()
                : RpcException.of(Status.FAILED_PRECONDITION.withDescription(response.getCancelReason()))
                        .text();
    }

    /** Returns true if this is a progress notification. */
    public boolean isProgress() {
        return response.getEventsCount() == 0
                && !response.getCanceled()
                && !response.getCreated()
                && response.getCompactRevision() == 0
                && response.getHeader().getRevision() != 0;
    }

    /** Returns true if the watch was canceled, so no more notifications follow. */
    public boolean isLast() {
        return response.getCanceled();
    }
}
