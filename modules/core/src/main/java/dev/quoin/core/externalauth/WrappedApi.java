package dev.quoin.core.externalauth;

import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import java.util.Collection;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A view of an API that wraps each method when it is looked up. */
record WrappedApi(ApiHandler api, UnaryOperator<ApiMethod> wrapper) implements ApiHandler {
    @Override
    public @Nullable ApiMethod method(String path) {
        ApiMethod method = api.method(path);
        return method == null ? null : wrapper.apply(method);
    }

    @Override
    public Collection<ApiMethod> methods() {
        return api.methods().stream().map(wrapper).toList();
    }
}
