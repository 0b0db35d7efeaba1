package dev.quoin.console.call;

import dev.quoin.api.support.AssemblyBudget;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.StatusCode;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Exposes the API to the console as raw protobuf messages, so that keys and values need no other encoding.
 * {@code call/SERVICE/METHOD} makes a unary call. {@code open/SERVICE/METHOD} opens a stream and returns its ID. That
 * ID is the {@code NUMBER} in {@code read/NUMBER} and {@code close/NUMBER}. Thread-safe.
 */
public final class Calls {
    private static final String CALL = "call/";
    private static final String OPEN = "open/";
    private static final String READ = "read/";
    private static final String CLOSE = "close/";
    private static final int MAX_STREAMS = 256;
    private static final int NUMBER_BYTES = 16;

    private final ApiHandler api;
    private final int maxBodyBytes;
    private final AssemblyBudget budget;
    private final ResponseMemory unread;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, OpenStream> streams = new ConcurrentHashMap<>();

    /** Creates endpoints that forward calls to the context's API methods, within a budget for responses. */
    public Calls(ClientTransportContext context, long responseBytes) {
        budget = new AssemblyBudget(HeapAccounts.ofProcess(), "console", responseBytes);
        unread = new ResponseMemory(HeapAccounts.ofProcess(), "console", responseBytes / 4);
        api = context.handler();
        maxBodyBytes = context.limits().maxMessageBytes();
    }

    /** Returns the handler for a path relative to {@code /console/}, or null if there is none. */
    public @Nullable PageHandler page(String path) {
        if (path.startsWith(CALL)) {
            return api.method(path.substring(CALL.length() - 1)) instanceof ApiMethod.Unary method
                    ? new UnaryPage(method, maxBodyBytes, budget)
                    : null;
        }
        if (path.startsWith(OPEN)) {
            return api.method(path.substring(OPEN.length() - 1)) instanceof ApiMethod.Streaming method
                    ? new Opening(method)
                    : null;
        }
        if (path.startsWith(READ)) {
            return ofStream(path.substring(READ.length()), OpenStream::read);
        }
        return path.startsWith(CLOSE)
                ? ofStream(path.substring(CLOSE.length()), (stream, response) -> {
                    stream.cancel();
                    response.accept(ConsoleResponses.text(""));
                })
                : null;
    }

    @FunctionalInterface
    private interface Use {
        void of(OpenStream stream, Consumer<Page> response);
    }

    /** Returns a handler for an open stream. The stream ID is the only credential, so it must be unguessable. */
    private PageHandler ofStream(String number, Use use) {
        return (request, response) -> {
            OpenStream stream = streams.get(number);
            if (!request.method().equals("POST")) {
                response.accept(Page.onlyAllowed("POST"));
            } else if (stream == null) {
                response.accept(ConsoleResponses.failure(StatusCode.NOT_FOUND, "the stream has ended"));
            } else {
                use.of(stream, response);
            }
        };
    }

    private final class Opening implements PageHandler {
        private final ApiMethod.Streaming method;

        Opening(ApiMethod.Streaming method) {
            this.method = method;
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
            if (streams.size() >= MAX_STREAMS) {
                response.accept(
                        ConsoleResponses.failure(StatusCode.RESOURCE_EXHAUSTED, "too many open console streams"));
                return;
            }
            byte[] secret = new byte[NUMBER_BYTES];
            random.nextBytes(secret);
            String number = HexFormat.of().formatHex(secret);
            OpenStream stream = new OpenStream(method.path(), request, unread, () -> streams.remove(number));
            streams.put(number, stream);
            stream.open(method.handler());
            response.accept(ConsoleResponses.text(number));
        }
    }
}
