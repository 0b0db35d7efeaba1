package dev.quoin.core.concurrency;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.quoin.api.support.ResourceQueue;
import dev.quoin.api.support.ResourceQueue.Permit;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.response.CallQueue;
import dev.quoin.core.response.CallResponses;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Calls this member's own API on behalf of clients. All methods and callbacks run on the client's event loop. */
public final class LocalApi {
    /** The number of repeated ranges in flight. Each reads one value. */
    private static final int LARGE_READS = 2;

    private final ApiHandler api;
    private final ResourceQueue largeReads;
    private final InnerBacklog backlog = new InnerBacklog();

    /** Creates a local client of the given API. */
    public LocalApi(ApiHandler api, CallQueue.Limits limits) {
        this.largeReads = limits.permits(LARGE_READS);
        this.api = api;
    }

    /**
     * Calls a unary method. On failure, the client's call fails with the same message and, as in etcd, code UNKNOWN.
     * The call is cancelled with the client's, so that a late write cannot undo what that client does next.
     */
    <R extends MessageLite> void invoke(
            Call client, EtcdMethods method, MessageLite request, Parser<R> parser, Consumer<R> then) {
        invoke(client, method, request, parser, then, (code, text) -> client.fail(StatusCode.UNKNOWN, text), true);
    }

    /** Calls a unary method and passes any error to {@code failed}. The call outlives a client that gives up. */
    <R extends MessageLite> void invoke(
            Call client, EtcdMethods method, MessageLite request, Parser<R> parser, Consumer<R> then, Failure failed) {
        invoke(client, method, request, parser, then, failed, false);
    }

    /**
     * Calls a unary method, which is not sent to the leader after the client has given up if {@code endsWithClient}.
     */
    <R extends MessageLite> void invoke(
            Call client,
            EtcdMethods method,
            MessageLite request,
            Parser<R> parser,
            Consumer<R> then,
            Failure failed,
            boolean endsWithClient) {
        final class Invocation implements InnerCall.ResponseListener, ResourceQueue.Waiter {
            private volatile @Nullable Permit permit;
            // Null after the start of a call that cannot be repeated, so that a large write is not kept twice.
            private @Nullable MessageLite kept;

            void start(MessageLite sent) {
                kept = mayPostpone() ? sent : null;
                Call call = new InnerCall(client, method.path(), this, backlog, () -> true);
                ((ApiMethod.Unary) served(method)).handler().handle(call, ByteBuffer.wrap(sent.toByteArray()));
            }

            @Override
            public void message(ByteBuffer message) {
                guard(client, () -> then.accept(parser.parseFrom(message)));
            }

            @Override
            public void ended(StatusCode code, String text) {
                try (Permit _ = permit) {
                    if (code != StatusCode.OK) {
                        failed.failed(code, text);
                    }
                }
            }

            @Override
            public boolean endsWithClient() {
                return endsWithClient;
            }

            @Override
            public boolean mayPostpone() {
                return method == EtcdMethods.KV_RANGE && permit == null;
            }

            @Override
            public void postponed() {
                if (!largeReads.acquire(
                        client.remoteAddress(), 1, Objects.requireNonNull(kept).getSerializedSize(), this)) {
                    dropped();
                }
            }

            @Override
            public boolean isCancelled() {
                return client.isCancelled();
            }

            @Override
            public void granted(Permit granted) {
                permit = granted;
                client.loop().execute(() -> start(Objects.requireNonNull(kept)));
            }

            @Override
            public void dropped() {
                String text = EtcdError.REQUEST_TOO_MANY_REQUESTS.text();
                client.loop().execute(() -> ended(StatusCode.RESOURCE_EXHAUSTED, text));
            }
        }
        new Invocation().start(request);
    }

    /**
     * Watches keys.
     *
     * @param isReady returns true if the client can take more responses; called on any thread
     * @param responses receives every response; the last has {@code canceled} set
     */
    Watch watch(Call client, WatchCreateRequest request, BooleanSupplier isReady, Consumer<WatchResponse> responses) {
        ApiMethod.Streaming method = (ApiMethod.Streaming) served(EtcdMethods.WATCH);
        Watch watch = new Watch(client.loop());
        // Responses may still be queued after a cancellation. They must not be taken for those of the next watch.
        InnerCall.ResponseListener listener = new InnerCall.ResponseListener() {
            @Override
            public void message(ByteBuffer message) {
                if (watch.stream != null) {
                    guard(client, () -> responses.accept(WatchResponse.parseFrom(message)));
                }
            }

            @Override
            public void ended(StatusCode code, String text) {
                if (watch.stream != null) {
                    responses.accept(WatchResponse.newBuilder()
                            .setCanceled(true)
                            .setCancelReason(text)
                            .build());
                }
            }
        };
        Runnable resume = watch::resume;
        InnerCall call = new InnerCall(
                client,
                EtcdMethods.WATCH.path(),
                listener,
                backlog,
                () -> isReady.getAsBoolean() && backlog.hasSpace(resume));
        WatchRequest create =
                WatchRequest.newBuilder().setCreateRequest(request).build();
        call.whenRequested(() -> {
            CallListener stream = watch.stream;
            if (stream != null) {
                stream.onMessage(ByteBuffer.wrap(create.toByteArray()));
            }
        });
        watch.stream = method.handler().open(call);
        return watch;
    }

    /**
     * An open watch. Its listener runs in separate tasks, because a listener must not be invoked from inside a method
     * of the call that it listens to.
     */
    static final class Watch {
        private final Executor loop;
        /** Null after the cancellation. Event loop only. */
        private @Nullable CallListener stream;

        private Watch(Executor loop) {
            this.loop = loop;
        }

        /** Reports that the client may be ready again. May be called on any thread. */
        void resume() {
            loop.execute(() -> {
                if (stream != null) {
                    stream.onReady();
                }
            });
        }

        void cancel() {
            CallListener open = stream;
            stream = null;
            if (open != null) {
                loop.execute(open::onCancel);
            }
        }
    }

    private ApiMethod served(EtcdMethods method) {
        ApiMethod served = api.method(method.path());
        if (served == null) {
            throw new IllegalStateException(method.path() + " is not served");
        }
        return served;
    }

    private static void guard(Call client, Step step) {
        try {
            step.run();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("this member's own response cannot be decoded", e);
        } catch (RuntimeException e) {
            CallResponses.fail(client, e);
        }
    }

    /** Receives the error of a call. */
    interface Failure {
        void failed(StatusCode code, String text);
    }

    private interface Step {
        void run() throws InvalidProtocolBufferException;
    }

    /** Returns true if a watch was canceled because the member has too many watches or streams. */
    static boolean isOverloaded(WatchResponse response) {
        return response.getCancelReason().startsWith(EtcdError.REQUEST_TOO_MANY_REQUESTS.text());
    }
}
