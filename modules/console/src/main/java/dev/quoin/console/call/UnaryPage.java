package dev.quoin.console.call;

import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.StatusCode;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves one unary method. The request body and the response body are the protobuf messages. */
final class UnaryPage implements PageHandler {
    private final ApiMethod.Unary method;
    private final int maxBodyBytes;
    private final Room room;

    UnaryPage(ApiMethod.Unary method, int maxBodyBytes, Room room) {
        this.method = method;
        this.maxBodyBytes = maxBodyBytes;
        this.room = room;
    }

    @Override
    public int maxBodyBytes() {
        return maxBodyBytes;
    }

    @Override
    public void serve(PageRequest request, Consumer<Page> answer) {
        if (!request.method().equals("POST")) {
            answer.accept(Page.onlyAllowed("POST"));
            return;
        }
        Asked call = new Asked(request, answer);
        request.client().whenGone().accept(call::cancel);
        try {
            method.handler().handle(call, ByteBuffer.wrap(request.body()));
        } catch (RuntimeException e) {
            call.close(StatusCode.INTERNAL, "internal error: " + e);
        }
    }

    private final class Asked extends BrowserCall {
        private final Consumer<Page> answer;
        private final AtomicInteger taken = new AtomicInteger();
        private final AtomicBoolean ended = new AtomicBoolean();
        private volatile @Nullable ByteBuffer response;
        private volatile boolean cancelled;

        Asked(PageRequest request, Consumer<Page> answer) {
            super(method.path(), request);
            this.answer = answer;
        }

        void cancel() {
            cancelled = true;
        }

        @Override
        public ByteBuffer allocate(int size) {
            taken.addAndGet(size);
            room.take(size);
            return super.allocate(size);
        }

        @Override
        public void send(ByteBuffer message) {
            response = message;
        }

        @Override
        public void close(StatusCode code, String message) {
            if (!ended.compareAndSet(false, true)) {
                return;
            }
            room.giveBack(taken.get());
            ByteBuffer sent = response;
            answer.accept(
                    code == StatusCode.OK && sent != null
                            ? Answers.message(bytes(sent))
                            : Answers.failure(code, message));
        }

        /**
         * Returns false if the budget is exhausted. A large response is then refused, and the console requests less.
         */
        @Override
        public boolean isReady() {
            return room.isLeft();
        }

        @Override
        public void request(int messages) {
            // The request message of a unary call is delivered automatically.
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }
    }
}
