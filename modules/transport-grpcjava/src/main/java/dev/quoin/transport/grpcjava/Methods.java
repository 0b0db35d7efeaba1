package dev.quoin.transport.grpcjava;

import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.MethodKind;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The registry in which grpc-java looks up the core's methods. A call to an unknown method fails with the error message
 * that etcd clients expect.
 */
final class Methods extends HandlerRegistry {
    private final Map<String, ServerMethodDefinition<ByteBuffer, List<ByteBuffer>>> methods = new HashMap<>();
    private final Set<String> services = new HashSet<>();

    Methods(ApiHandler api, long responseBytes) {
        // Streams have their own budget, so that stalled watches cannot cause unary responses to be refused.
        ResponseMemory unary = new ResponseMemory(responseBytes);
        ResponseMemory streams = new ResponseMemory(responseBytes / 2);
        CallMemory calls = new CallMemory();
        for (ApiMethod method : api.methods()) {
            String name = method.path().substring(1);
            methods.put(
                    name,
                    define(
                            name,
                            type(method.kind()),
                            new Opener(method, method instanceof ApiMethod.Unary ? unary : streams, calls)));
            services.add(String.valueOf(MethodDescriptor.extractFullServiceName(name)));
        }
    }

    private static ServerMethodDefinition<ByteBuffer, List<ByteBuffer>> define(
            String name, MethodType type, ServerCallHandler<ByteBuffer, List<ByteBuffer>> handler) {
        return ServerMethodDefinition.create(
                MethodDescriptor.newBuilder(Messages.REQUESTS, Messages.RESPONSES)
                        .setFullMethodName(name)
                        .setType(type)
                        .build(),
                handler);
    }

    private static MethodType type(MethodKind kind) {
        return switch (kind) {
            // grpc-java would flush a unary response only with its status, after which the call cannot be reset.
            case UNARY, SERVER_STREAM -> MethodType.SERVER_STREAMING;
            case CLIENT_STREAM -> MethodType.CLIENT_STREAMING;
            case BIDIRECTIONAL -> MethodType.BIDI_STREAMING;
        };
    }

    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
        ServerMethodDefinition<ByteBuffer, List<ByteBuffer>> known = methods.get(name);
        return known != null ? known : define(name, MethodType.UNKNOWN, this::refuse);
    }

    private ServerCall.Listener<ByteBuffer> refuse(ServerCall<ByteBuffer, List<ByteBuffer>> call, Metadata headers) {
        String name = call.getMethodDescriptor().getFullMethodName();
        String service = String.valueOf(MethodDescriptor.extractFullServiceName(name));
        String why = services.contains(service)
                ? "unknown method " + name.substring(service.length() + 1) + " for service " + service
                : "unknown service " + service;
        call.close(Status.UNIMPLEMENTED.withDescription(why), new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
