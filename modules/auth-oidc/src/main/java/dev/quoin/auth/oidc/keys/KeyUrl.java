package dev.quoin.auth.oidc.keys;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** A key set at a URL. Redirects are not followed, because an issuer announces a new location in its own metadata. */
record KeyUrl(URI url) implements KeyFetcher {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int OK = 200;
    private static final int MAX_CAUSES = 10;

    @Override
    public String location() {
        return url.toString();
    }

    @Override
    public String text() throws KeysException {
        HttpRequest request = HttpRequest.newBuilder(url).timeout(TIMEOUT).build();
        try (HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
            HttpResponse<InputStream> response = client.send(request, BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                if (response.statusCode() != OK) {
                    throw new KeysException(location(), "responded with status " + response.statusCode());
                }
                byte[] bytes = body.readNBytes(MAX_BYTES + 1);
                if (bytes.length > MAX_BYTES) {
                    throw new KeysException(location(), "response is larger than 1 MiB");
                }
                return new String(bytes, StandardCharsets.UTF_8);
            } finally {
                client.shutdownNow();
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new KeysException(location(), "cannot be read: " + reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KeysException(location(), "not read because the member is stopping");
        }
    }

    /**
     * Returns the message of the innermost cause that has one. The JDK's HTTP client often wraps the cause in an
     * exception without a message.
     */
    private static String reason(Exception failure) {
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
