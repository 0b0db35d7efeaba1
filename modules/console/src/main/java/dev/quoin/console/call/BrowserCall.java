package dev.quoin.console.call;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.support.InProcessCall;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.console.web.Guard;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The base class of browser calls. Identifies the caller by token or by certificate. Certificates are safe to accept
 * here, because cross-origin requests have already been refused.
 */
abstract class BrowserCall extends InProcessCall {
    /** If this header is present, the core does not use the connection's certificate to identify the user. */
    private static final String BY_GATEWAY = "grpcgateway-accept";

    private final Executor loop;
    private final String address;
    private final @Nullable String token;
    private final boolean forwarded;
    private final Identity identity;

    BrowserCall(String method, PageRequest request) {
        super(method);
        loop = request.loop();
        address = request.client().address();
        token = request.headers().apply("authorization");
        forwarded = request.headers().apply(Guard.FORWARDED) != null;
        identity = request.client().identity().get();
    }

    @Override
    public final @Nullable String header(String name) {
        return switch (name) {
            case "authorization" -> token;
            case BY_GATEWAY -> forwarded ? "*/*" : null;
            default -> null;
        };
    }

    @Override
    public final String remoteAddress() {
        return address;
    }

    @Override
    public final Identity identity() {
        return identity;
    }

    @Override
    public final Executor loop() {
        return loop;
    }

    /** Returns the bytes of a message, without a copy if it spans its whole backing array. */
    @SuppressWarnings("ByteBufferBackingArray") // A buffer that spans its whole array has offset 0.
    static byte[] bytes(ByteBuffer message) {
        if (message.hasArray() && message.remaining() == message.array().length) {
            return message.array();
        }
        byte[] bytes = new byte[message.remaining()];
        message.duplicate().get(bytes);
        return bytes;
    }
}
