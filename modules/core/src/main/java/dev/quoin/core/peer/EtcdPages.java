package dev.quoin.core.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.Pages;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.protocol.rpc.MemberPromoteRequest;
import dev.quoin.protocol.rpc.ResponseHeader;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The peer HTTP endpoints for leases and learner promotion. An etcd member calls these endpoints on a Quoin leader.
 * Each endpoint delegates to the handler of a Quoin peer RPC, and converts the response to etcd's format.
 */
public final class EtcdPages implements Pages {
    private static final String PROMOTE = "/members/promote/";
    private static final String PROTOBUF = "application/protobuf";
    private static final int MAX_BODY = 64 << 10;

    private final PeerHub hub;
    private final PageHandler members;

    /**
     * Creates the endpoints.
     *
     * @param members serves the member list, which is the response to a promotion
     */
    public EtcdPages(PeerHub hub, PageHandler members) {
        this.hub = hub;
        this.members = members;
    }

    @Override
    public @Nullable PageHandler page(String path) {
        return switch (path) {
            case "/leases" -> new RpcEndpoint("lease-keep-alive", body -> body, EtcdPages::renewed);
            case "/leases/internal" -> new RpcEndpoint("lease-time-to-live", EtcdWrapped::in, EtcdPages::timeToLive);
            default -> path.startsWith(PROMOTE) ? promotion(path.substring(PROMOTE.length())) : null;
        };
    }

    private PageHandler promotion(String id) {
        return (request, reply) -> {
            if (!request.method().equals("POST")) {
                reply.accept(Page.onlyAllowed("POST"));
                return;
            }
            try {
                byte[] rpc = MemberPromoteRequest.newBuilder()
                        .setID(Long.parseUnsignedLong(id))
                        .build()
                        .toByteArray();
                hub.callLocally("member-promote", rpc, replying(reply, verdict -> promoted(verdict, request, reply)));
            } catch (NumberFormatException e) {
                reply.accept(Page.error(404, "member " + id + " not found in cluster"));
            }
        };
    }

    private @Nullable Page promoted(byte[] verdict, PageRequest request, Consumer<Page> reply) {
        return switch (new String(verdict, US_ASCII)) {
            case "" -> {
                request.loop().execute(() -> members.serve(asGet(request), reply));
                yield null;
            }
            case "MEMBER_NOT_FOUND" -> Page.error(404, "membership: ID not found");
            case "MEMBER_NOT_LEARNER" -> Page.error(412, "membership: can only promote a learner member");
            case "LEARNER_NOT_READY" ->
                Page.error(412, "etcdserver: can only promote a learner member which is in sync with leader");
            default -> Page.error(500, "etcdserver: " + new String(verdict, US_ASCII));
        };
    }

    private static PageRequest asGet(PageRequest request) {
        return new PageRequest("GET", "/members", Map.of(), request.headers(), request.loop());
    }

    private static Page renewed(byte[] reply) throws InvalidProtocolBufferException {
        return LeaseKeepAliveResponse.parseFrom(reply).getTTL() <= 0
                ? noLease()
                : new Page(200, PROTOBUF, Map.of(), reply);
    }

    /**
     * Converts a time-to-live response and adds a header. etcd exits if the response has no header, but an empty header
     * is enough.
     */
    private static Page timeToLive(byte[] reply) throws InvalidProtocolBufferException {
        LeaseTimeToLiveResponse found = LeaseTimeToLiveResponse.parseFrom(reply);
        byte[] withHeader = found.toBuilder()
                .setHeader(ResponseHeader.getDefaultInstance())
                .build()
                .toByteArray();
        return found.getTTL() < 0 ? noLease() : new Page(200, PROTOBUF, Map.of(), EtcdWrapped.of(withHeader));
    }

    private static Page noLease() {
        return Page.error(404, "lease not found");
    }

    /** Extracts the RPC request from an HTTP body. */
    @FunctionalInterface
    private interface RequestDecoder {
        byte[] in(byte[] body) throws InvalidProtocolBufferException;
    }

    /** Converts an RPC response to an HTTP response. */
    @FunctionalInterface
    private interface ResponseConverter {
        @Nullable
        Page page(byte[] reply) throws InvalidProtocolBufferException;
    }

    /**
     * Returns a completion that sends the HTTP response.
     *
     * @param page converts the RPC response, or returns null if it sends the HTTP response itself
     */
    private static Completion<byte[]> replying(Consumer<Page> reply, ResponseConverter page) {
        return new Completion<>() {
            @Override
            public void done(byte[] response) {
                try {
                    Page made = page.page(response);
                    if (made != null) {
                        reply.accept(made);
                    }
                } catch (InvalidProtocolBufferException e) {
                    reply.accept(Page.error(500, "error marshalling response"));
                }
            }

            @Override
            public void failed(ClusterException cause) {
                int status = cause.reason() == Reason.TIMEOUT ? 408 : 500;
                reply.accept(Page.error(status, String.valueOf(cause.getMessage())));
            }
        };
    }

    /** An endpoint that delegates to a peer RPC handler. */
    private final class RpcEndpoint implements PageHandler {
        private final String rpc;
        private final RequestDecoder request;
        private final ResponseConverter page;

        RpcEndpoint(String rpc, RequestDecoder request, ResponseConverter page) {
            this.rpc = rpc;
            this.request = request;
            this.page = page;
        }

        @Override
        public int maxBodyBytes() {
            return MAX_BODY;
        }

        @Override
        public void serve(PageRequest requested, Consumer<Page> reply) {
            if (!requested.method().equals("POST")) {
                reply.accept(Page.onlyAllowed("POST"));
                return;
            }
            try {
                hub.callLocally(rpc, request.in(requested.body()), replying(reply, page));
            } catch (InvalidProtocolBufferException e) {
                reply.accept(Page.error(400, "error unmarshalling request"));
            }
        }
    }
}
