package dev.quoin.core.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerRequest;
import dev.quoin.api.peer.PeerResponse;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.cluster.EtcdJson;
import dev.quoin.core.cluster.MemberVersion;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.peer.PeerStatus;
import dev.quoin.protocol.peer.PeerStatusRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.MemberPromoteRequest;
import dev.quoin.protocol.rpc.ResponseHeader;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Maps peer RPCs to etcd's HTTP endpoints. docs/internals/formats/core-peers.md lists them. */
final class EtcdPeerRpcs {
    private static final String PROTOBUF = "application/protobuf";
    private static final String JSON = "application/json";
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int TIMEOUT = 408;
    private static final int REFUSED = 412;

    private static final byte PENDING = 1;
    private static final byte GONE = 2;
    private static final byte FROM_ETCD = 4;

    private EtcdPeerRpcs() {}

    /** Converts etcd's HTTP response to Quoin's RPC response. */
    @FunctionalInterface
    private interface ResponseDecoder {
        byte[] read(PeerResponse response) throws InvalidProtocolBufferException;
    }

    static void query(PeerTransport transport, URI peer, String method, byte[] request, Completion<byte[]> done) {
        try {
            switch (method) {
                case "members" -> query(transport, peer, PeerRequest.get("/members"), EtcdPeerRpcs::members, done);
                case VersionRpc.METHOD ->
                    query(transport, peer, PeerRequest.get("/version"), page -> ok(page).body(), done);
                case StatusRpc.METHOD -> {
                    if (PeerStatusRequest.parseFrom(request).getDetails()) {
                        query(transport, peer, PeerRequest.get("/version"), EtcdPeerRpcs::status, done);
                    } else {
                        done.failed(new ClusterException(Reason.UNSUPPORTED, "etcd reports only its version"));
                    }
                }
                case "lease-keep-alive" ->
                    query(
                            transport,
                            peer,
                            PeerRequest.post("/leases", PROTOBUF, request),
                            page -> lacksLease(page) ? noLease(request) : ok(page).body(),
                            done);
                case "lease-time-to-live" ->
                    query(
                            transport,
                            peer,
                            PeerRequest.post("/leases/internal", PROTOBUF, EtcdWrapped.of(request)),
                            page -> lacksLease(page) ? noTime(request) : EtcdWrapped.in(ok(page).body()),
                            done);
                case "member-promote" -> {
                    MemberPromoteRequest requested = MemberPromoteRequest.parseFrom(request);
                    String path = "/members/promote/" + Long.toUnsignedString(requested.getID());
                    query(
                            transport,
                            peer,
                            new PeerRequest("POST", path, JSON, new byte[0], ClientToken.in(requested)),
                            EtcdPeerRpcs::promoted,
                            done);
                }
                case "compact-hash" -> {
                    ByteBuffer point = ByteBuffer.wrap(request);
                    long revision = point.getLong();
                    long compacted = point.getLong();
                    byte[] body = ("{\"revision\":" + revision + "}").getBytes(US_ASCII);
                    query(
                            transport,
                            peer,
                            new PeerRequest("GET", "/members/hashkv", JSON, body, ""),
                            page -> hash(page, compacted),
                            done);
                }
                default -> done.failed(new ClusterException(Reason.UNSUPPORTED, "etcd has no peer RPC " + method));
            }
        } catch (InvalidProtocolBufferException e) {
            done.failed(new ClusterException(Reason.REJECTED, "malformed peer RPC request", e));
        }
    }

    private static void query(
            PeerTransport transport, URI peer, PeerRequest request, ResponseDecoder reading, Completion<byte[]> done) {
        transport.request(peer, request, new Completion<>() {
            @Override
            public void done(PeerResponse response) {
                byte[] reply;
                try {
                    reply = reading.read(response);
                } catch (ClusterException e) {
                    done.failed(e);
                    return;
                } catch (InvalidProtocolBufferException | RuntimeException e) {
                    done.failed(new ClusterException(Reason.IO, peer + " did not return a valid etcd response", e));
                    return;
                }
                done.done(reply);
            }

            @Override
            public void failed(ClusterException cause) {
                done.failed(cause);
            }
        });
    }

    /** A Quoin member serves this page too, but has more to report in its own protocol. */
    private static byte[] status(PeerResponse page) {
        MemberVersion version = Objects.requireNonNull(MemberVersion.read(ok(page).body()));
        if (!version.etcd()) {
            throw new ClusterException(Reason.UNSUPPORTED, "the member does not run etcd");
        }
        return PeerStatus.newBuilder().setVersion(version.message()).build().toByteArray();
    }

    private static String text(PeerResponse response) {
        return new String(response.body(), UTF_8).strip();
    }

    private static PeerResponse ok(PeerResponse response) {
        if (response.status() != OK) {
            Reason reason = switch (response.status()) {
                case TIMEOUT -> Reason.TIMEOUT;
                case REFUSED -> Reason.REJECTED;
                case NOT_FOUND -> Reason.IO;
                // etcd has no specific status for having lost leadership.
                default -> Reason.LEADER_CHANGED;
            };
            throw new ClusterException(reason, response.status() + " " + text(response));
        }
        return response;
    }

    /**
     * Returns true if etcd reports a missing lease. The status is not enough, because a missing endpoint also yields
     * 404.
     */
    private static boolean lacksLease(PeerResponse response) {
        return response.status() == NOT_FOUND && text(response).contains("lease not found");
    }

    private static byte[] members(PeerResponse response) {
        long cluster = Long.parseUnsignedLong(ok(response).header("x-etcd-cluster-id"), 16);
        return MemberListResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setClusterId(cluster))
                .addAllMembers(EtcdJson.members(response.body()))
                .build()
                .toByteArray();
    }

    private static byte[] noLease(byte[] request) throws InvalidProtocolBufferException {
        long id = LeaseKeepAliveRequest.parseFrom(request).getID();
        return LeaseKeepAliveResponse.newBuilder().setID(id).build().toByteArray();
    }

    private static byte[] noTime(byte[] request) throws InvalidProtocolBufferException {
        long id = LeaseTimeToLiveRequest.parseFrom(request).getID();
        return LeaseTimeToLiveResponse.newBuilder().setID(id).setTTL(-1).build().toByteArray();
    }

    /** Converts a promotion response. etcd uses one status for two errors and distinguishes them only in the text. */
    private static byte[] promoted(PeerResponse response) {
        return switch (response.status()) {
            case OK -> LeaderVerdict.of(null);
            case NOT_FOUND -> LeaderVerdict.of(EtcdError.MEMBER_NOT_FOUND);
            case REFUSED ->
                LeaderVerdict.of(
                        text(response).contains("in sync")
                                ? EtcdError.LEARNER_NOT_READY
                                : EtcdError.MEMBER_NOT_LEARNER);
            default -> ok(response).body();
        };
    }

    /**
     * Converts a hash response. etcd may return the hash that it computed during a compaction. If the response's
     * compacted revision differs from {@code compacted}, its hash cannot be compared with the local hash.
     */
    private static byte[] hash(PeerResponse response, long compacted) {
        if (response.status() == BAD_REQUEST) {
            return hash(text(response).contains("has been compacted") ? GONE : PENDING, 0);
        }
        JsonObject reported = JsonParser.parseString(text(ok(response))).getAsJsonObject();
        long existing = number(reported, "compact_revision");
        boolean same = existing == compacted || existing <= 0 && compacted <= 0;
        return same ? hash(FROM_ETCD, (int) number(reported, "hash")) : hash(GONE, 0);
    }

    private static long number(JsonObject reported, String name) {
        JsonElement number = reported.get(name);
        return number == null ? 0 : number.getAsLong();
    }

    private static byte[] hash(byte state, int hash) {
        return ByteBuffer.allocate(1 + Integer.BYTES).put(state).putInt(hash).array();
    }
}
