package dev.quoin.transport.v2;

import dev.quoin.api.support.AssemblyBudget;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.Pages;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.transport.v2.answer.V2Error;
import dev.quoin.transport.v2.answer.V2Responses;
import dev.quoin.transport.v2.api.Api;
import dev.quoin.transport.v2.api.ApiException;
import dev.quoin.transport.v2.api.LogIns;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Routes paths to pages, and runs each request on a virtual thread so that it may block. */
final class V2Pages implements Pages {
    /** The limit on concurrent requests. Most of them are watches, which are cheap. */
    private static final int MAX_REQUESTS = 10_000;

    private static final String KEYS = "/v2/keys";
    private static final String MEMBERS = "/v2/members";
    private static final String STATS = "/v2/stats/";

    private final Semaphore slots = new Semaphore(MAX_REQUESTS);
    private final AssemblyBudget budget;
    private final LogIns logIns;
    private final int maxBodyBytes;
    private final KeysPage keys;
    private final MembersPage members = new MembersPage();
    private final StatsPage stats;

    V2Pages(ClientTransportContext context, String prefix, AssemblyBudget budget) {
        this.budget = budget;
        logIns = new LogIns(context.handler());
        // Form encoding can expand each byte to 3 bytes.
        maxBodyBytes = (int) Math.min(3L * context.limits().maxMessageBytes(), Integer.MAX_VALUE);
        Counts counts = new Counts();
        keys = new KeysPage(prefix, counts);
        stats = new StatsPage(counts);
    }

    /** Handles a request; may block. */
    interface BlockingHandler {
        Page response(PageRequest request, String rest, Api api);
    }

    @Override
    public @Nullable PageHandler page(String path) {
        if (path.equals(KEYS) || path.startsWith(KEYS + "/")) {
            return new Handler(keys::sendingHeadTo, path.substring(KEYS.length()), true);
        }
        if (path.equals(MEMBERS) || path.startsWith(MEMBERS + "/")) {
            return new Handler(_ -> members, path.substring(MEMBERS.length()), false);
        }
        if (path.equals("/v2/machines")) {
            return new Handler(_ -> members::machines, "", false);
        }
        return path.startsWith(STATS) ? new Handler(_ -> stats, path.substring(STATS.length()), false) : null;
    }

    private final class Handler implements PageHandler {
        /** Returns the handler for a request, given the receiver of early response headers. */
        private final Function<Consumer<Page>, BlockingHandler> page;

        private final String rest;
        private final boolean ofKeys;

        Handler(Function<Consumer<Page>, BlockingHandler> page, String rest, boolean ofKeys) {
            this.page = page;
            this.rest = rest;
            this.ofKeys = ofKeys;
        }

        @Override
        public int maxBodyBytes() {
            return maxBodyBytes;
        }

        @Override
        public void serve(PageRequest request, Consumer<Page> response) {
            serveInParts(request, _ -> {}, response);
        }

        @Override
        public void serveInParts(PageRequest request, Consumer<Page> head, Consumer<Page> response) {
            if (!slots.tryAcquire()) {
                response.accept(V2Responses.refusal(503, "too many v2 API requests are in progress"));
                return;
            }
            AssemblyBudget.Reservation memory = budget.newReservation();
            // Reserve on the event loop, or bodies would pile up while their threads wait to start. A body is decoded
            // into a string and then encoded into a request.
            if (!memory.reserve(3L * request.body().length)) {
                slots.release();
                response.accept(failed(Api.tooLarge()));
                return;
            }
            Thread.ofVirtual().name("v2").start(() -> {
                Page result;
                try (memory) {
                    result = response(request, head, memory);
                } finally {
                    slots.release();
                }
                // Respond last, or the client's next request could find the budget still in use.
                response.accept(result);
            });
        }

        private Page response(PageRequest request, Consumer<Page> head, AssemblyBudget.Reservation memory) {
            try {
                return page.apply(head).response(request, rest, logIns.of(request, memory));
            } catch (V2Error e) {
                return V2Responses.error(e);
            } catch (ApiException e) {
                return failed(e);
            } catch (RuntimeException e) {
                return V2Responses.refusal(500, "Internal Server Error: " + e);
            }
        }

        private Page failed(ApiException e) {
            if (e.text().startsWith(EtcdError.REQUEST_TOO_MANY_REQUESTS.text())) {
                return V2Responses.refusal(429, e.text());
            }
            boolean stranger = e.code() == StatusCode.PERMISSION_DENIED
                    || e.code() == StatusCode.UNAUTHENTICATED
                    || e.code() == StatusCode.INVALID_ARGUMENT && e.text().contains("user");
            if (ofKeys) {
                return V2Responses.error(
                        stranger
                                ? V2Error.request(V2Error.UNAUTHORIZED, "Insufficient credentials")
                                : V2Error.request(V2Error.RAFT_INTERNAL, e.text()));
            }
            return V2Responses.refusal(stranger ? 401 : 500, stranger ? "Insufficient credentials" : e.text());
        }
    }
}
