package dev.quoin.auth.oidc.keys;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.util.Map;

/** A key set whose URL comes from the issuer's metadata (OpenID Connect Discovery, section 4), at each fetch. */
public final class DiscoveredKeys implements KeyFetcher {
    private final String issuer;
    private final IssuerAccess access;
    private final KeyFetcher metadata;
    private final AbortSignal signal = new AbortSignal();

    /** Creates a fetcher, or throws if the issuer is not a secure URL. */
    public DiscoveredKeys(String issuer, IssuerAccess access) throws KeysException {
        this.issuer = issuer;
        this.access = access;
        metadata = KeyFetcher.of(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration", access);
        if (!metadata.isRemote()) {
            throw new KeysException(issuer, "not a URL, so --oidc-keys must be given");
        }
    }

    @Override
    public String text() throws KeysException {
        String url = keysUrl(metadata.text());
        KeyFetcher found = KeyFetcher.of(url, access.forDiscovered(issuer, url));
        signal.onAbort(found::abort);
        return found.text();
    }

    private String keysUrl(String text) throws KeysException {
        try {
            Map<String, Object> document = JSONObjectUtils.parse(text);
            if (!issuer.equals(document.get("issuer"))) {
                throw new KeysException(location(), "names the issuer " + document.get("issuer") + ", not " + issuer);
            }
            if (document.get("jwks_uri") instanceof String url
                    && (url.startsWith("https://") || (url.startsWith("http://") && issuer.startsWith("http://")))) {
                return url;
            }
            throw new KeysException(location(), "jwks_uri is not an https URL");
        } catch (ParseException | RuntimeException e) {
            throw new KeysException(location(), "not a JSON object");
        }
    }

    @Override
    public String location() {
        return metadata.location();
    }

    @Override
    public boolean isRemote() {
        return true;
    }

    @Override
    public void abort() {
        signal.abort();
        metadata.abort();
    }
}
