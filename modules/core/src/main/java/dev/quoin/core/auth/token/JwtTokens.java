package dev.quoin.core.auth.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.core.caller.Caller;
import java.text.ParseException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signed tokens that carry the user, the auth revision at which the token was issued, the password's ID and the expiry
 * time. The only state that this class keeps is a cache of recently verified tokens.
 */
final class JwtTokens implements Tokens {
    private static final Logger LOG = LoggerFactory.getLogger(JwtTokens.class);
    private static final String USER = "username";
    private static final String REVISION = "revision";
    private static final String PASSWORD_ID = "quoin_credential";
    private static final String END = "exp";
    private static final String BEGIN = "nbf";

    private final Clock clock;
    private final RandomGenerator random;
    private final JwtOptions options;
    private final VerifiedTokenCache checked = new VerifiedTokenCache();
    private final KeyFiles keys;

    private JwtTokens(Host host, RandomGenerator random, JwtOptions options) {
        this.clock = host.clock();
        this.random = random;
        this.options = options;
        this.keys = new KeyFiles(host, options);
    }

    static JwtTokens open(Host host, RandomGenerator random, JwtOptions options) {
        return new JwtTokens(host, random, options);
    }

    @Override
    public String generateRandomPart() {
        return RandomParts.next(random);
    }

    @Override
    public String assign(String user, String randomPart, long index) {
        return "";
    }

    @Override
    public String sign(String user, long revision, String passwordId) {
        JWSSigner signer = keys.now().signer();
        if (signer == null) {
            throw new TokenException("auth: token signing attempted with verify-only key");
        }
        Map<String, Object> claims = new LinkedHashMap<>();
        claims.put(USER, user);
        claims.put(REVISION, revision);
        claims.put(PASSWORD_ID, passwordId);
        claims.put(END, (clock.wallMillis() + options.ttl().toMillis()) / 1000);
        JWSHeader header =
                new JWSHeader.Builder(keys.method()).type(JOSEObjectType.JWT).build();
        JWSObject token = new JWSObject(header, new Payload(claims));
        try {
            token.sign(signer);
        } catch (JOSEException e) {
            throw new TokenException("auth: a token cannot be signed: " + e.getMessage(), e);
        }
        return token.serialize();
    }

    @Override
    public @Nullable Caller validate(String token, long revision) {
        long now = clock.wallMillis() / 1000;
        VerifiedToken known = verified(token);
        return known != null && known.begin() <= now && now < known.end() ? known.caller() : null;
    }

    @Override
    public boolean isOwn(String token) {
        return checked.find(token) != null || hasOwnClaims(token) || verified(token) != null;
    }

    /** Recognizes the cluster's tokens even after their key has been replaced. */
    private static boolean hasOwnClaims(String token) {
        try {
            Map<String, Object> claims = JWSObject.parse(token).getPayload().toJSONObject();
            return claims != null
                    && claims.containsKey(USER)
                    && claims.containsKey(REVISION)
                    && !claims.containsKey("iss");
        } catch (ParseException | RuntimeException e) {
            return false;
        }
    }

    @Override
    public boolean isRevoked(String token, Rules rules) {
        VerifiedToken known = verified(token);
        return known == null || known.isRevoked(rules);
    }

    @Override
    public boolean isAhead(String token, Rules rules) {
        VerifiedToken known = verified(token);
        return known != null && known.isAhead(rules);
    }

    private @Nullable VerifiedToken verified(String token) {
        SigningKeys with = keys.now();
        VerifiedToken known = checked.find(token);
        if (known == null || known.keys() != with) {
            known = check(token, with);
            if (known == null) {
                return null;
            }
            checked.keep(token, known);
        }
        return known;
    }

    private @Nullable VerifiedToken check(String token, SigningKeys with) {
        try {
            JWSObject parsed = JWSObject.parse(token);
            if (!parsed.getHeader().getAlgorithm().equals(keys.method())
                    || !with.verify(parsed.getHeader(), parsed.getSigningInput(), parsed.getSignature())) {
                return null;
            }
            Map<String, Object> claims = parsed.getPayload().toJSONObject();
            return claims == null ? null : fromClaims(claims, with);
        } catch (ParseException | JOSEException | RuntimeException e) {
            // The parser throws NullPointerException for some JSON nulls.
            LOG.debug("invalid token: {}", e.getMessage());
            return null;
        }
    }

    private static @Nullable VerifiedToken fromClaims(Map<String, Object> claims, SigningKeys with) {
        if (claims.get(USER) instanceof String user && claims.get(REVISION) instanceof Number revision) {
            Caller caller = Caller.of(user, revision.longValue());
            String passwordId = claims.get(PASSWORD_ID) instanceof String id ? id : null;
            return new VerifiedToken(
                    caller, passwordId, second(claims, BEGIN, 0), second(claims, END, Long.MAX_VALUE), with);
        }
        return null;
    }

    private static long second(Map<String, Object> claims, String name, long absent) {
        Object value = claims.get(name);
        if (value == null) {
            return absent;
        }
        if (value instanceof Number number) {
            return number.longValue();
        }
        throw new IllegalArgumentException(name + " is not a number");
    }

    @Override
    public long requiredIndex(String token) {
        return 0;
    }

    @Override
    public void enabled() {
        // There is no state to update.
    }

    @Override
    public void disabled() {
        // Tokens remain valid until they expire, but their auth revision is now stale.
    }

    @Override
    public void invalidate(String user) {
        // isRevoked compares each token with the user's current password.
    }

    @Override
    public void close() {
        keys.close();
    }
}
