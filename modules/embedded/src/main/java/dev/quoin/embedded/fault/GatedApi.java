package dev.quoin.embedded.fault;

import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Blocks new API calls while a gate is shut. The event loops wait at the gate, as if the process were stopped. */
final class GatedApi implements ApiHandler {
    private final Map<String, ApiMethod> methods;

    GatedApi(ApiHandler api, Gate gate) {
        methods = api.methods().stream()
                .map(method -> gated(method, gate))
                .collect(Collectors.toMap(ApiMethod::path, Function.identity()));
    }

    private static ApiMethod gated(ApiMethod method, Gate gate) {
        return switch (method) {
            case ApiMethod.Unary unary ->
                new ApiMethod.Unary(unary.path(), (call, request) -> {
                    gate.pass();
                    unary.handler().handle(call, request);
                });
            case ApiMethod.Streaming streaming ->
                new ApiMethod.Streaming(streaming.path(), streaming.kind(), call -> {
                    gate.pass();
                    return streaming.handler().open(call);
                });
        };
    }

    @Override
    public @Nullable ApiMethod method(String path) {
        return methods.get(path);
    }

    @Override
    public Collection<ApiMethod> methods() {
        return methods.values();
    }
}
