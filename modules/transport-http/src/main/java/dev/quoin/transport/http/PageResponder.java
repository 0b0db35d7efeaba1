package dev.quoin.transport.http;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.net.loop.LoopQueue;
import dev.quoin.transport.http.gateway.Gateway;
import dev.quoin.transport.http.wire.Exchange;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a page, whose response may be produced later on any thread. */
record PageResponder(
        Exchange exchange, String path, PageHandler handler, Authenticator authenticator, ResponseMemory responses) {
    private static final Logger LOG = LoggerFactory.getLogger(PageResponder.class);

    /**
     * Passes the request to the page's handler.
     *
     * @param whenGone registers tasks to run if the client disconnects before the response
     */
    void serve(byte[] body, Consumer<Runnable> whenGone) {
        LoopQueue loop = exchange.connection().loop();
        PageRequest request = new PageRequest(
                exchange.method(),
                path,
                exchange.target().query(),
                exchange::header,
                loop,
                body,
                new PageRequest.Client(
                        exchange.connection().remoteAddress(),
                        whenGone,
                        () -> Gateway.identity(exchange, authenticator)));
        try {
            handler.serve(request, page -> response(loop, page));
        } catch (RuntimeException e) {
            LOG.error("the page {} failed", path, e);
            exchange.refuse(500, "internal error");
        }
    }

    private void response(LoopQueue loop, Page page) {
        if (loop.isCurrent()) {
            PageWriter.write(exchange, page, responses);
        } else {
            loop.execute(() -> response(loop, page));
        }
    }
}
