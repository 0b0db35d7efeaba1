package dev.quoin.transport.http;

import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.Page;
import dev.quoin.transport.http.wire.Exchange;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import java.util.concurrent.TimeUnit;

/**
 * Writes a large page slice by slice, and charges it to the budget for unread responses. Netty would copy a whole body
 * into direct memory, and keep it there for as long as the client does not read. Event loop only.
 */
final class PageWriter {
    private static final int SLICE_BYTES = 64 << 10;

    private final Exchange exchange;
    private final byte[] body;
    private final ResponseMemory.Share memory;
    private int written;

    private PageWriter(Exchange exchange, byte[] body, ResponseMemory budget) {
        this.exchange = exchange;
        this.body = body;
        memory = budget.share(() -> body.length, exchange::abort, () -> {});
    }

    static void write(Exchange exchange, Page page, ResponseMemory budget) {
        page.headers().forEach(exchange::addHeader);
        if (page.body().length <= SLICE_BYTES) {
            exchange.respond(page.status(), page.contentType(), Unpooled.wrappedBuffer(page.body()));
        } else if (!exchange.hasBegun()) {
            exchange.begin(page.status(), page.contentType(), page.body().length);
            PageWriter writer = new PageWriter(exchange, page.body(), budget);
            writer.memory.update();
            writer.next();
        }
    }

    private void next() {
        int length = Math.min(SLICE_BYTES, body.length - written);
        ChannelFuture slice = exchange.write(Unpooled.wrappedBuffer(body, written, length));
        written += length;
        slice.addListener(done -> {
            memory.touch();
            if (done.isSuccess() && written < body.length) {
                // A scheduled task runs only after the loop has polled its sockets.
                slice.channel().eventLoop().schedule(this::next, 0, TimeUnit.NANOSECONDS);
            } else {
                memory.close();
                if (done.isSuccess()) {
                    exchange.end();
                } else {
                    exchange.abort();
                }
            }
        });
    }
}
