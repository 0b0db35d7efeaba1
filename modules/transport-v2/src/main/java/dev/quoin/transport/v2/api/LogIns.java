package dev.quoin.transport.v2.api;

import dev.quoin.api.auth.Credentials;
import dev.quoin.api.support.AssemblyBudget;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates the user name and password that v2 clients send with every request. Checking a password is deliberately
 * expensive, so the token from one login is reused until the v3 API rejects it.
 */
public final class LogIns {
    private static final int MAX_TOKENS = 1000;
    private static final String BASIC = "Basic ";
    private static final String NOT_ENABLED = "etcdserver: authentication is not enabled";

    private final ApiHandler handler;
    private final Map<String, String> tokens = new ConcurrentHashMap<>();

    public LogIns(ApiHandler handler) {
        this.handler = handler;
    }

    /**
     * Returns the API for the sender of a request.
     *
     * @throws ApiException if the password is wrong
     */
    public Api of(PageRequest request, AssemblyBudget.Reservation memory) {
        String authorization = request.headers().apply("authorization");
        if (authorization == null) {
            return new Api(handler, request, memory, null);
        }
        if (!authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            String token = Credentials.bare(authorization);
            return new Api(handler, request, memory, token.equals(authorization) ? null : token);
        }
        String known = tokens.get(authorization);
        String token = known == null ? logIn(request, authorization, memory) : known;
        Api api = new Api(handler, request, memory, token);
        api.renewTokenWith(() -> {
            tokens.remove(authorization);
            return logIn(request, authorization, memory);
        });
        return api;
    }

    private @Nullable String logIn(PageRequest request, String authorization, AssemblyBudget.Reservation memory) {
        String decoded;
        try {
            decoded = new String(
                    Base64.getDecoder()
                            .decode(authorization.substring(BASIC.length()).strip()),
                    StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return null;
        }
        int colon = decoded.indexOf(':');
        AuthenticateRequest login = AuthenticateRequest.newBuilder()
                .setName(colon < 0 ? decoded : decoded.substring(0, colon))
                .setPassword(colon < 0 ? "" : decoded.substring(colon + 1))
                .build();
        try {
            String token = new Api(handler, request, memory, null)
                    .call(EtcdMethods.AUTHENTICATE, login, AuthenticateResponse.class)
                    .getToken();
            if (tokens.size() >= MAX_TOKENS) {
                tokens.clear();
            }
            tokens.put(authorization, token);
            return token;
        } catch (ApiException e) {
            if (e.text().equals(NOT_ENABLED)) {
                return null;
            }
            throw e;
        }
    }
}
