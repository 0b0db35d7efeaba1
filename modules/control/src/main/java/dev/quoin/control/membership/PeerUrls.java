package dev.quoin.control.membership;

import dev.quoin.api.transport.ListenUrl;
import dev.quoin.api.transport.UrlAuthority;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/** Validates the peer URLs in requests. */
public final class PeerUrls {
    /** Every member keeps the parsed URLs of all members, and compares them in quadratic time. */
    private static final int MAX_URLS = 64;

    private static final int MAX_LENGTH = 1024;

    private PeerUrls() {}

    /**
     * Validates URLs and sorts them as etcd does.
     *
     * @throws RequestException if the list is empty or too long, or if a URL is not a valid peer URL
     */
    public static List<String> checked(List<String> urls) {
        if (urls.isEmpty()
                || urls.size() > MAX_URLS
                || urls.stream().anyMatch(url -> url.length() > MAX_LENGTH)
                || !urls.stream().allMatch(url -> isGood(url.strip()))) {
            throw new RequestException(EtcdError.MEMBER_BAD_URLS);
        }
        return urls.stream().map(String::strip).sorted().toList();
    }

    private static boolean isGood(String text) {
        try {
            URI url = new URI(text);
            boolean rooted = url.getRawPath() == null || url.getRawPath().isEmpty();
            return ListenUrl.isUnix(url) || ListenUrl.isOne(url) && UrlAuthority.port(url) >= 0 && rooted;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
