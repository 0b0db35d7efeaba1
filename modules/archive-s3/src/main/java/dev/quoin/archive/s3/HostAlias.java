package dev.quoin.archive.s3;

import dev.quoin.api.transport.UrlAuthority;
import java.net.URI;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;

/**
 * Lets the SDK reach a host that {@link URI} cannot parse, such as {@code app_s3}. The SDK builds each request for a
 * placeholder, which this class replaces before the request is signed. The SDK adds no bucket to a replaced host, so
 * the bucket must be in the path.
 */
record HostAlias(URI endpoint) implements ExecutionInterceptor {
    private static final String PLACEHOLDER = "endpoint.invalid";

    /** Returns the endpoint for the SDK. */
    URI placeholder() {
        int port = UrlAuthority.port(endpoint);
        return URI.create(
                endpoint.getScheme() + "://" + PLACEHOLDER + (port < 0 ? "" : ":" + port) + endpoint.getRawPath());
    }

    @Override
    public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
        SdkHttpRequest request = context.httpRequest();
        return request.toBuilder().host(UrlAuthority.host(endpoint)).build();
    }
}
