package dev.quoin.transport.v2.api;

import dev.quoin.api.auth.Credentials;
import dev.quoin.api.support.AssemblyBudget;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates the user name and password that v2 clients send with every request. Checking a password is deliberately
 * expensive, so the token from one login is reused until the v3 API rejects it.
 */
public final class LogIns {
    private static final int MAX_TOKENS = 1000;
    private static final String MAC = "HmacSHA256";
    private static final String BASIC = "Basic ";
    private static final String NOT_ENABLED = "etcdserver: authentication is not enabled";

    private final ApiHandler handler;
    /** The tokens by an HMAC of the header, so that the map holds no password. */
    private final Map<String, String> tokens = new ConcurrentHashMap<>();

    public LogIns(ApiHandler handler) {
        this.handler = handler;
    }

    private static String idOf(String authorization) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(Key.VALUE);
            return Base64.getEncoder().encodeToString(mac.doFinal(authorization.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + MAC, e);
        }
    }

    /** Created at the first login, because a secure generator slows down the start. */
    private static final class Key {
        static final SecretKeySpec VALUE = new SecretKeySpec(new SecureRandom().generateSeed(32), MAC);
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
        String known = tokens.get(idOf(authorization));
        String token = known == null ? logIn(request, authorization, memory) : known;
        Api api = new Api(handler, request, memory, token);
        api.renewTokenWith(() -> {
            tokens.remove(idOf(authorization));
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
            tokens.put(idOf(authorization), token);
            return token;
        } catch (ApiException e) {
            if (e.text().equals(NOT_ENABLED)) {
                return null;
            }
            throw e;
        }
    }
}
