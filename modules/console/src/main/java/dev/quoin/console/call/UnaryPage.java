package dev.quoin.console.call;

import dev.quoin.api.support.AssemblyBudget;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.StatusCode;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves one unary method. The request body and the response body are the protobuf messages. */
final class UnaryPage implements PageHandler {
    private final ApiMethod.Unary method;
    private final int maxBodyBytes;
    private final AssemblyBudget budget;

    UnaryPage(ApiMethod.Unary method, int maxBodyBytes, AssemblyBudget budget) {
        this.method = method;
        this.maxBodyBytes = maxBodyBytes;
        this.budget = budget;
    }

    @Override
    public int maxBodyBytes() {
        return maxBodyBytes;
    }

    @Override
    public void serve(PageRequest request, Consumer<Page> response) {
        if (!request.method().equals("POST")) {
            response.accept(Page.onlyAllowed("POST"));
            return;
        }
        UnaryCall call = new UnaryCall(request, response);
        request.client().whenGone().accept(call::cancel);
        try {
            method.handler().handle(call, ByteBuffer.wrap(request.body()));
        } catch (RuntimeException e) {
            call.close(StatusCode.INTERNAL, "internal error: " + e);
        }
    }

    private final class UnaryCall extends BrowserCall {
        private final Consumer<Page> answer;
        private final AssemblyBudget.Reservation memory = budget.newReservation();
        private final AtomicBoolean ended = new AtomicBoolean();
        private volatile @Nullable ByteBuffer response;
        private volatile boolean cancelled;

        UnaryCall(PageRequest request, Consumer<Page> response) {
            super(method.path(), request);
            this.answer = response;
        }

        void cancel() {
            cancelled = true;
            memory.close();
        }

        @Override
        protected boolean admit(int bytes) {
            if (!cancelled && !memory.reserve(bytes)) {
                cancelled = true;
                close(
                        StatusCode.RESOURCE_EXHAUSTED,
                        "etcdserver: too many requests: the response does not fit in --console-max-large-responses");
            }
            return !cancelled;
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
            memory.close();
            ByteBuffer sent = response;
            answer.accept(
                    code == StatusCode.OK && sent != null
                            ? ConsoleResponses.message(bytes(sent))
                            : ConsoleResponses.failure(code, message));
        }

        @Override
        public boolean isReady() {
            return !cancelled;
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
