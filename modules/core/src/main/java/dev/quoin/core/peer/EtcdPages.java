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
 * The peer HTTP endpoints that an etcd member calls on a Quoin leader, for leases and learner promotion. They delegate
 * to the handlers of Quoin's peer RPCs and convert the responses to etcd's format.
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
            case "/leases" -> new Asking("lease-keep-alive", body -> body, EtcdPages::renewed);
            case "/leases/internal" -> new Asking("lease-time-to-live", EtcdWrapped::in, EtcdPages::timeToLive);
            default -> path.startsWith(PROMOTE) ? promotion(path.substring(PROMOTE.length())) : null;
        };
    }

    private PageHandler promotion(String id) {
        return (request, answer) -> {
            if (!request.method().equals("POST")) {
                answer.accept(Page.onlyAllowed("POST"));
                return;
            }
            try {
                byte[] question = MemberPromoteRequest.newBuilder()
                        .setID(Long.parseUnsignedLong(id))
                        .build()
                        .toByteArray();
                hub.askHere(
                        "member-promote", question, answering(answer, verdict -> promoted(verdict, request, answer)));
            } catch (NumberFormatException e) {
                answer.accept(Page.error(404, "member " + id + " not found in cluster"));
            }
        };
    }

    private @Nullable Page promoted(byte[] verdict, PageRequest request, Consumer<Page> answer) {
        return switch (new String(verdict, US_ASCII)) {
            case "" -> {
                request.loop().execute(() -> members.serve(asGet(request), answer));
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

    private static Page renewed(byte[] answer) throws InvalidProtocolBufferException {
        return LeaseKeepAliveResponse.parseFrom(answer).getTTL() <= 0
                ? noLease()
                : new Page(200, PROTOBUF, Map.of(), answer);
    }

    /** Converts a time-to-live response. etcd exits if the response has no header; an empty one is enough. */
    private static Page timeToLive(byte[] answer) throws InvalidProtocolBufferException {
        LeaseTimeToLiveResponse found = LeaseTimeToLiveResponse.parseFrom(answer);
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
    private interface Question {
        byte[] in(byte[] body) throws InvalidProtocolBufferException;
    }

    /** Converts an RPC response to an HTTP response. */
    @FunctionalInterface
    private interface Answer {
        @Nullable
        Page page(byte[] answer) throws InvalidProtocolBufferException;
    }

    /**
     * Returns a completion that sends the HTTP response.
     *
     * @param page converts the RPC response, or returns null if it sends the HTTP response itself
     */
    private static Completion<byte[]> answering(Consumer<Page> answer, Answer page) {
        return new Completion<>() {
            @Override
            public void done(byte[] response) {
                try {
                    Page made = page.page(response);
                    if (made != null) {
                        answer.accept(made);
                    }
                } catch (InvalidProtocolBufferException e) {
                    answer.accept(Page.error(500, "error marshalling response"));
                }
            }

            @Override
            public void failed(ClusterException cause) {
                int status = cause.reason() == Reason.TIMEOUT ? 408 : 500;
                answer.accept(Page.error(status, String.valueOf(cause.getMessage())));
            }
        };
    }

    /** An endpoint that delegates to a peer RPC handler. */
    private final class Asking implements PageHandler {
        private final String question;
        private final Question request;
        private final Answer page;

        Asking(String question, Question request, Answer page) {
            this.question = question;
            this.request = request;
            this.page = page;
        }

        @Override
        public int maxBodyBytes() {
            return MAX_BODY;
        }

        @Override
        public void serve(PageRequest asked, Consumer<Page> answer) {
            if (!asked.method().equals("POST")) {
                answer.accept(Page.onlyAllowed("POST"));
                return;
            }
            try {
                hub.askHere(question, request.in(asked.body()), answering(answer, page));
            } catch (InvalidProtocolBufferException e) {
                answer.accept(Page.error(400, "error unmarshalling request"));
            }
        }
    }
}
