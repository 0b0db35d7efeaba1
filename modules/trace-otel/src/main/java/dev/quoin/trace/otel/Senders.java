package dev.quoin.trace.otel;

import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.common.export.GrpcSenderProvider;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Loads the gRPC span sender. OpenTelemetry's default loader would not find the sender, because the loader's module
 * lacks the {@code uses} directive.
 */
final class Senders implements ComponentLoader {
    @Override
    public <T> Iterable<T> load(Class<T> service) {
        return service == GrpcSenderProvider.class
                ? ServiceLoader.load(service, Senders.class.getClassLoader())
                : List.of();
    }
}
