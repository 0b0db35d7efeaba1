package dev.quoin.tests.torture.cluster;

import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.tests.harness.ApiClient;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** The token of {@code root} on one process. Concurrent calls share one login. Thread-safe. */
final class RootToken {
    static final String USER = "root";
    static final String PASSWORD = "torture";

    private @Nullable CompletableFuture<String> login;

    /**
     * Returns true for the errors after which a client logs in again: the member lost the token in a snapshot, or a
     * user or role changed while the request was in flight.
     */
    static boolean isOutdated(@Nullable String error) {
        return error != null
                && (error.endsWith(EtcdError.INVALID_AUTH_TOKEN.text())
                        || error.endsWith(EtcdError.AUTH_OLD_REVISION.text()));
    }

    /** Returns the token, after a login if there is none. A failed login throws as a failed call does. */
    String get(ApiClient client) {
        try {
            return login(client).get();
        } catch (ExecutionException e) {
            Status status = Status.fromThrowable(e);
            boolean tooEarly = EtcdError.AUTH_NOT_ENABLED.text().equals(status.getDescription());
            throw (tooEarly ? Status.UNAVAILABLE.withDescription(status.getDescription()) : status)
                    .asRuntimeException();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withCause(e).asRuntimeException();
        }
    }

    /** Makes the next call log in again, unless another call has already replaced the token. */
    synchronized void discard(String token) {
        if (login != null && token.equals(login.exceptionally(_ -> "").getNow(""))) {
            login = null;
        }
    }

    private synchronized CompletableFuture<String> login(ApiClient client) {
        if (login == null || login.isCompletedExceptionally()) {
            AuthenticateRequest request = AuthenticateRequest.newBuilder()
                    .setName(USER)
                    .setPassword(PASSWORD)
                    .build();
            login = client.callAsync(EtcdMethods.AUTHENTICATE, request)
                    .thenApply(response -> ((AuthenticateResponse) response).getToken());
        }
        return login;
    }
}
