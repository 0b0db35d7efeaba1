package dev.quoin.testkit.sim;

import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerRequest;
import dev.quoin.api.peer.PeerResponse;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.Pages;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A simulated HTTP request to an etcd member, and its response. */
final class SimHttpRequest {
    private static final int NOT_FOUND = 404;

    private final SimNetwork network;
    private final PeerRequest request;
    private final Completion<PeerResponse> done;

    SimHttpRequest(SimNetwork network, PeerRequest request, Completion<PeerResponse> done) {
        this.network = network;
        this.request = request;
        this.done = done;
    }

    void ask(Pages pages) {
        later(() -> {
            PageHandler page = pages.page(request.path());
            if (page == null) {
                answer(Page.error(NOT_FOUND, "404 page not found"));
            } else {
                page.serve(asked(), this::answer);
            }
        });
    }

    private PageRequest asked() {
        Map<String, String> headers =
                request.authorization().isEmpty() ? Map.of() : Map.of("authorization", request.authorization());
        return new PageRequest(
                request.method(),
                request.path(),
                Map.of(),
                headers::get,
                this::later,
                request.body(),
                new PageRequest.Client("", task -> {}));
    }

    private void answer(Page page) {
        Map<String, String> headers = new TreeMap<>();
        page.headers().forEach((name, value) -> headers.put(name.toLowerCase(Locale.ROOT), value));
        later(() -> done.done(new PeerResponse(page.status(), headers, page.body())));
    }

    private void later(Runnable step) {
        network.simulation().after(Duration.ofNanos(network.nextDelay()), step);
    }
}
