package dev.quoin.auth.oidc.keys;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A key set at a URL. Redirects are not followed: an issuer that moves its keys publishes the new URL in its metadata
 * instead.
 */
final class KeyUrl implements KeyFetcher {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int OK = 200;
    private static final int MAX_CAUSES = 10;

    private final URI url;
    private final Duration timeout;
    private volatile @Nullable Future<?> pending;
    private volatile boolean aborted;

    /**
     * Creates a fetcher.
     *
     * @param timeout the limit for a whole fetch. The HTTP client's own timeout would not cover the response body
     */
    KeyUrl(URI url, Duration timeout) {
        this.url = url;
        this.timeout = timeout;
    }

    @Override
    public String location() {
        return url.toString();
    }

    @Override
    public boolean isRemote() {
        return true;
    }

    @Override
    public void abort() {
        aborted = true;
        Future<?> fetch = pending;
        if (fetch != null) {
            fetch.cancel(true);
        }
    }

    @Override
    public String text() throws KeysException {
        HttpClient client = HttpClient.newHttpClient();
        try {
            Future<HttpResponse<String>> fetch = client.sendAsync(
                    HttpRequest.newBuilder(url).build(),
                    BodyHandlers.limiting(BodyHandlers.ofString(StandardCharsets.UTF_8), MAX_BYTES));
            pending = fetch;
            // A concurrent abort may have missed this fetch.
            if (aborted) {
                fetch.cancel(true);
            }
            HttpResponse<String> response = fetch.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            if (response.statusCode() != OK) {
                throw new KeysException(location(), "responded with status " + response.statusCode());
            }
            return response.body();
        } catch (TimeoutException e) {
            throw new KeysException(location(), "no complete response within " + timeout.toMillis() + " ms");
        } catch (ExecutionException | CancellationException | IllegalArgumentException e) {
            Throwable cause = e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e;
            throw new KeysException(location(), "cannot be read: " + reason(cause));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KeysException(location(), "not read because the member is stopping");
        } finally {
            client.shutdownNow();
        }
    }

    /**
     * Returns the message of the innermost cause that has one. The JDK's HTTP client often wraps the cause in an
     * exception without a message.
     */
    private static String reason(Throwable failure) {
        String message = failure instanceof ConnectException
                ? "no connection"
                : failure.getClass().getSimpleName();
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            if (cause instanceof UnresolvedAddressException) {
                return "no such host";
            }
            message = cause.getMessage() == null ? message : cause.getMessage();
            cause = cause.getCause();
        }
        return message;
    }
}
