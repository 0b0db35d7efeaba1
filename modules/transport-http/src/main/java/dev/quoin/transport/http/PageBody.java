package dev.quoin.transport.http;

import dev.quoin.net.protocol.HeldMemory;
import dev.quoin.transport.http.wire.Exchange;
import dev.quoin.transport.http.wire.RequestBody;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/** Collects the request body for a page that accepts one, then serves the page. */
final class PageBody implements RequestBody {
    private final Exchange exchange;
    private final PageResponder response;
    private final HeldMemory.Share held;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final List<Runnable> whenGone = new ArrayList<>();
    private boolean refused;
    private boolean gone;

    PageBody(PageResponder response, HeldMemory.Share held) {
        this.exchange = response.exchange();
        this.response = response;
        this.held = held;
    }

    @Override
    public void part(ByteBuf bytes) {
        if (refused) {
            return;
        }
        int size = body.size() + bytes.readableBytes();
        if (size > response.handler().maxBodyBytes()) {
            refuse(413, "http: request body too large");
        } else if (!held.holdOrRelease(size)) {
            refuse(503, "etcdserver: too many requests");
        } else {
            byte[] copy = new byte[bytes.readableBytes()];
            bytes.getBytes(bytes.readerIndex(), copy);
            body.writeBytes(copy);
        }
    }

    private void refuse(int status, String text) {
        refused = true;
        held.hold(0);
        exchange.refuse(status, text);
    }

    @Override
    public void end() {
        if (!refused) {
            held.hold(0);
            response.serve(body.toByteArray(), this::whenGone);
        }
    }

    /** Registers a task to run if the client disconnects. May be called on any thread. */
    private void whenGone(Runnable task) {
        exchange.connection().loop().execute(() -> {
            if (gone) {
                task.run();
            } else {
                whenGone.add(task);
            }
        });
    }

    @Override
    public void broken() {
        gone = true;
        held.hold(0);
        whenGone.forEach(Runnable::run);
    }
}
