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
        PageWriter writer = new PageWriter(exchange, responses);
        try {
            handler.serveInParts(
                    request,
                    head -> runOn(loop, () -> writer.writeHead(head)),
                    page -> runOn(loop, () -> writer.write(page)));
        } catch (RuntimeException e) {
            LOG.error("the page {} failed", path, e);
            writer.write(Page.error(500, "internal error"));
        }
    }

    private static void runOn(LoopQueue loop, Runnable task) {
        if (loop.isCurrent()) {
            task.run();
        } else {
            loop.execute(task);
        }
    }
}
