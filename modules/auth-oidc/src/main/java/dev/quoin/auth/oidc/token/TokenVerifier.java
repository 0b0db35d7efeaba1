package dev.quoin.auth.oidc.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.KeyConverter;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.host.Clock;
import dev.quoin.auth.oidc.keys.PublicKeys;
import java.security.Key;
import java.security.PublicKey;
import java.text.ParseException;
import java.time.Duration;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies tokens against the issuer's keys. Thread-safe. Never throws. */
public final class TokenVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(TokenVerifier.class);

    /** The maximum token length. It is larger than the header size limit of most servers. */
    private static final int MAX_LENGTH = 16 << 10;

    /** Tolerated clock skew between the issuer and this member. */
    private static final long SKEW_MILLIS = Duration.ofSeconds(30).toMillis();

    /** Asymmetric algorithms only. With a symmetric one, any party that can verify a token could also forge one. */
    private static final Set<JWSAlgorithm> ALGORITHMS = algorithms();

    private final TokenRules rules;
    private final PublicKeys keys;
    private final Clock clock;
    private final RecentTokens recent = new RecentTokens();
    private final DefaultJWSVerifierFactory verifiers = new DefaultJWSVerifierFactory();

    public TokenVerifier(TokenRules rules, PublicKeys keys, Clock clock) {
        this.rules = rules;
        this.keys = keys;
        this.clock = clock;
    }

    private static Set<JWSAlgorithm> algorithms() {
        Set<JWSAlgorithm> all = new HashSet<>(JWSAlgorithm.Family.RSA);
        all.addAll(JWSAlgorithm.Family.EC);
        return Set.copyOf(all);
    }

    /** Returns the token's identity, or the anonymous identity if verification fails. */
    public Identity identify(String token) {
        PublicKeys.Version version = keys.current();
        long now = clock.wallMillis();
        Identity known = recent.find(token, version.number(), now);
        if (known != null) {
            return known;
        }
        if (token.length() > MAX_LENGTH) {
            return refuse("it is too long");
        }
        try {
            SignedJWT parsed = SignedJWT.parse(token);
            return isSigned(parsed, version)
                    ? checkClaims(token, parsed.getJWTClaimsSet(), version, now)
                    : refuse("no RSA or ECDSA key of the issuer verifies it");
        } catch (ParseException | JOSEException | RuntimeException e) {
            // The token is untrusted input, so any failure means that it is invalid.
            return refuse("it is malformed");
        }
    }

    /** Returns true if an unexpired token claims to come from the issuer, but no current key verifies it. */
    public boolean mayNeedNewKey(String token) {
        try {
            SignedJWT parsed = SignedJWT.parse(token);
            Date until = parsed.getJWTClaimsSet().getExpirationTime();
            return until != null
                    && until.getTime() + SKEW_MILLIS > clock.wallMillis()
                    && rules.issuer().equals(parsed.getJWTClaimsSet().getIssuer())
                    && ALGORITHMS.contains(parsed.getHeader().getAlgorithm())
                    && !isSigned(parsed, keys.current());
        } catch (ParseException | JOSEException | RuntimeException e) {
            return false;
        }
    }

    /** Returns the strings of a claim. A name in the path may itself contain dots, as {@code kubernetes.io} does. */
    private static Set<String> groups(Map<?, ?> claims, String path) {
        Object value = path.isEmpty() ? List.of() : claims.get(path);
        if (value instanceof String group) {
            return Set.of(group);
        }
        if (value instanceof List<?> groups) {
            return groups.stream()
                    .filter(String.class::isInstance)
                    .map(String.class::cast)
                    .collect(Collectors.toSet());
        }
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> nested) {
                return groups(nested, path.substring(dot + 1));
            }
        }
        return Set.of();
    }

    /** Logs a reason, which must not quote the token, and returns the anonymous identity. */
    private static Identity refuse(String reason) {
        LOG.debug("refused an OpenID token: {}", reason);
        return Identity.anonymous();
    }

    private boolean isSigned(SignedJWT token, PublicKeys.Version version) throws JOSEException {
        JWSHeader header = token.getHeader();
        if (!ALGORITHMS.contains(header.getAlgorithm())) {
            return false;
        }
        // Ignore x5t#S256. The matcher would require it of the key, where it is optional (RFC 7517, section 4.9).
        JWSHeader selecting = new JWSHeader.Builder(header.getAlgorithm())
                .keyID(header.getKeyID())
                .build();
        List<JWK> candidates = new JWKSelector(JWKMatcher.forJWSHeader(selecting)).select(version.keys());

        for (Key key : KeyConverter.toJavaKeys(candidates)) {
            if (key instanceof PublicKey && token.verify(verifiers.createJWSVerifier(header, key))) {
                return true;
            }
        }
        return false;
    }

    private Identity checkClaims(String token, JWTClaimsSet claims, PublicKeys.Version version, long now)
            throws ParseException {
        Date until = claims.getExpirationTime();
        Date from = claims.getNotBeforeTime();
        String name = claims.getStringClaim(rules.usernameClaim());
        if (!rules.issuer().equals(claims.getIssuer())) {
            return refuse("iss differs from --oidc-issuer");
        }
        if (!claims.getAudience().contains(rules.audience())) {
            return refuse("aud does not contain --oidc-audience");
        }
        if (until == null || until.getTime() + SKEW_MILLIS <= now) {
            return refuse("exp is missing or in the past");
        }
        if (from != null && from.getTime() - SKEW_MILLIS > now) {
            return refuse("nbf is in the future");
        }
        if (name == null || name.isEmpty() || isUnverified(claims)) {
            return refuse("the claim in --oidc-username-claim is missing, empty or unverified");
        }
        if (isLogout(claims)) {
            return refuse("it is a logout token");
        }
        Identity identity = new Identity(
                rules.usernamePrefix() + name, Identity.TOKEN, groups(claims.getClaims(), rules.groupsClaim()));
        recent.keep(token, identity, version.number(), until.getTime() + SKEW_MILLIS);
        return identity;
    }

    /**
     * Returns true if the token states that the user name has not been verified. An issuer states this in the claim
     * {@code email_verified} or {@code phone_number_verified} (OpenID Connect Core, section 5.1). Some issuers send
     * these claims as strings instead of booleans.
     */
    private boolean isUnverified(JWTClaimsSet claims) {
        Object verified = claims.getClaim(rules.usernameClaim() + "_verified");
        return verified != null && !verified.toString().equals("true");
    }

    /** Returns true for an OpenID Connect back-channel logout token, which has all the claims of an ID token. */
    private static boolean isLogout(JWTClaimsSet claims) {
        return claims.getClaim("events") instanceof Map<?, ?> events
                && events.containsKey("http://schemas.openid.net/event/backchannel-logout");
    }
}
