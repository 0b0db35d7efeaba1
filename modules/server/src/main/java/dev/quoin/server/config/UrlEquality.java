package dev.quoin.server.config;

import dev.quoin.api.transport.ListenUrl;
import dev.quoin.api.transport.UrlAuthority;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether peer URLs are equal, wherever etcd uses {@code netutil.URLStringsEqual}. Two URLs are equal if they
 * have the same scheme and port, and their hosts have the same name or a common address. As in etcd, {@code localhost}
 * is never resolved. A name is looked up only if the comparison depends on it, so an ordinary start needs no DNS.
 *
 * <p>Member IDs are derived from the text in {@code --initial-cluster}, and never from an address. Thread-safe.
 */
public final class UrlEquality {
    /** A pod's DNS record may appear only after the pod has started. etcd waits for the same time. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(30);

    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    /** Looks up the addresses of a host, which may be an IP address itself. */
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final Resolver resolver;
    private final Duration timeout;
    private final Map<String, String> failures = Collections.synchronizedMap(new LinkedHashMap<>());

    /** Starts at the first failed lookup, and is shared by all later ones. */
    private volatile @Nullable Long deadline;

    UrlEquality(Resolver resolver, Duration timeout) {
        this.resolver = resolver;
        this.timeout = timeout;
    }

    /** Returns an instance that repeats failed lookups, for 30 s in total. */
    public static UrlEquality retrying() {
        return new UrlEquality(InetAddress::getAllByName, LOOKUP_TIMEOUT);
    }

    /** Returns an instance that does not repeat a failed lookup. */
    public static UrlEquality withoutRetries() {
        return new UrlEquality(InetAddress::getAllByName, Duration.ZERO);
    }

    /** Returns true if the lists have the same size, and each URL is equal to one in the other list. */
    public boolean areEqual(List<URI> one, List<URI> other) {
        return one.size() == other.size() && missing(one, other) == null && missing(other, one) == null;
    }

    /** Like {@link #areEqual}, for registered URLs. An invalid URL is equal only to the same text. */
    public boolean areEqualTexts(List<String> one, List<String> other) {
        try {
            return areEqual(
                    one.stream().map(URI::create).toList(),
                    other.stream().map(URI::create).toList());
        } catch (IllegalArgumentException e) {
            return one.equals(other);
        }
    }

    /** Returns the first URL of {@code from} that is equal to none of {@code in}, or null. */
    public @Nullable URI missing(List<URI> from, List<URI> in) {
        return from.stream()
                .filter(url -> !in.contains(url) && in.stream().noneMatch(other -> areEqual(url, other)))
                .findFirst()
                .orElse(null);
    }

    private boolean areEqual(URI one, URI other) {
        if (ListenUrl.isUnix(one)
                || !String.valueOf(one.getScheme()).equals(other.getScheme())
                || UrlAuthority.port(one) != UrlAuthority.port(other)) {
            return false;
        }
        String host = UrlAuthority.host(one);
        String otherHost = UrlAuthority.host(other);
        if (isUnresolvable(host) || isUnresolvable(otherHost)) {
            return false;
        }
        return host.equalsIgnoreCase(otherHost) || !Collections.disjoint(addresses(host), addresses(otherHost));
    }

    private static boolean isUnresolvable(String host) {
        return host.isEmpty() || host.equals("localhost");
    }

    private List<InetAddress> addresses(String host) {
        while (true) {
            try {
                List<InetAddress> found = List.of(resolver.resolve(host));
                failures.remove(host);
                return found;
            } catch (UnknownHostException e) {
                // The JDK omits the reason if the failure comes from its cache.
                failures.putIfAbsent(host, String.valueOf(e.getMessage()));
                Long known = deadline;
                long end = known != null ? known : System.nanoTime() + timeout.toNanos();
                deadline = end;
                if (System.nanoTime() - end >= 0 || Thread.currentThread().isInterrupted()) {
                    return List.of();
                }
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    /** Returns a suffix for an error message that names the failed lookups, or an empty string if there are none. */
    public String lookupFailures() {
        List<String> reasons = new ArrayList<>(failures.values());
        return reasons.isEmpty() ? "" : " (DNS lookup failed: " + String.join("; ", reasons) + ")";
    }
}
