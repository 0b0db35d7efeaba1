package dev.quoin.control.repair;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.control.admission.RepairResponse;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The peer RPC with which a process without usable data asks for a member ID.
 *
 * @param newId the ID for a replacement. Each process chooses its own, so no other process can have used it
 * @param formerId the ID in the process's data directory, or 0 if it has none
 * @param peerUrls the advertised peer URLs of the process, which identify the member
 * @param reason the reason for the request, for the leader's log
 */
record RepairRequest(long newId, long formerId, List<String> peerUrls, String reason) {
    static final String METHOD = "repair";

    private static final int FIELDS = 4;
    private static final int MAX_REASON = 500;

    /** Returns true if the URLs are those of the requesting process. */
    boolean isAt(List<String> urls) {
        return Set.copyOf(urls).equals(Set.copyOf(peerUrls));
    }

    CompletableFuture<RepairResponse> send(PeerTransport transport, URI url) {
        CompletableFuture<RepairResponse> response = new CompletableFuture<>();
        transport.call(url, METHOD, encode(), new Completion<>() {
            @Override
            public void done(byte[] bytes) {
                response.complete(RepairResponse.decode(bytes));
            }

            @Override
            public void failed(ClusterException cause) {
                response.completeExceptionally(cause);
            }
        });
        return response;
    }

    byte[] encode() {
        String urls = String.join(" ", peerUrls);
        return String.join("\n", Long.toHexString(newId), Long.toHexString(formerId), urls, reason)
                .getBytes(UTF_8);
    }

    /**
     * Decodes a request.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static RepairRequest decode(byte[] bytes) {
        String[] fields = new String(bytes, UTF_8).split("\n", FIELDS);
        if (fields.length != FIELDS || Long.parseUnsignedLong(fields[0], 16) == 0) {
            throw new IllegalArgumentException("invalid repair request of " + bytes.length + " bytes");
        }
        return new RepairRequest(
                Long.parseUnsignedLong(fields[0], 16),
                Long.parseUnsignedLong(fields[1], 16),
                List.of(fields[2].split(" ")),
                fields[3].substring(0, Math.min(fields[3].length(), MAX_REASON)));
    }
}
