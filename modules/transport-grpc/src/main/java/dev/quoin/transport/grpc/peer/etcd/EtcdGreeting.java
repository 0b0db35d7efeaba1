package dev.quoin.transport.grpc.peer.etcd;

import dev.quoin.api.peer.MemberIdentity;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The headers by which etcd members identify each other. etcd exits if it receives a version that it cannot parse. */
final class EtcdGreeting {
    static final AsciiString FROM = AsciiString.cached("X-Server-From");
    static final AsciiString VERSION = AsciiString.cached("X-Server-Version");
    static final AsciiString MIN_VERSION = AsciiString.cached("X-Min-Cluster-Version");
    static final AsciiString CLUSTER = AsciiString.cached("X-Etcd-Cluster-ID");
    static final AsciiString TO = AsciiString.cached("X-Raft-To");
    static final AsciiString URLS = AsciiString.cached("X-PeerURLs");
    /** Identifies Quoin members to each other. etcd ignores it. */
    static final AsciiString QUOIN = AsciiString.cached("X-Quoin");

    /** The etcd version that Quoin reports to its peers. The stream protocol is unchanged since 3.5. */
    private static final String OWN_VERSION = "3.7.0";

    private static final String OWN_MIN_VERSION = "3.0.0";
    private static final Pattern MINOR = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\..*");
    private static final int MAJOR = 3;
    private static final int FIRST_KNOWN = 5;
    private static final int LAST_KNOWN = 7;

    private EtcdGreeting() {}

    /** Adds the headers that every request carries. */
    static void addRequestHeaders(HttpHeaders headers, MemberIdentity identity, List<URI> ownUrls) {
        headers.set(FROM, hex(identity.memberId()));
        headers.set(VERSION, OWN_VERSION);
        headers.set(MIN_VERSION, OWN_MIN_VERSION);
        headers.set(CLUSTER, hex(identity.clusterId()));
        headers.set(QUOIN, "1");
        if (!ownUrls.isEmpty()) {
            headers.set(URLS, ownUrls.stream().map(URI::toString).collect(Collectors.joining(",")));
        }
    }

    /** Adds the headers that every response carries. */
    static void addResponseHeaders(HttpHeaders headers, MemberIdentity identity) {
        headers.set(VERSION, OWN_VERSION);
        headers.set(CLUSTER, hex(identity.clusterId()));
        headers.set(QUOIN, "1");
    }

    /** Formats an ID as etcd does, without leading zeros. */
    static String hex(long id) {
        return Long.toHexString(id);
    }

    /** Parses an ID. Returns 0 if it is missing or malformed. */
    static long id(@Nullable String hex) {
        try {
            return hex == null ? 0 : Long.parseUnsignedLong(hex, 16);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Returns the peer URLs that the sender advertises, skipping invalid ones. */
    static List<URI> urls(HttpHeaders headers) {
        String joined = headers.get(URLS);
        return joined == null
                ? List.of()
                : Arrays.stream(joined.split(","))
                        .filter(url -> url.matches("https?://[A-Za-z0-9.:_\\-\\[\\]]+"))
                        .map(URI::create)
                        .toList();
    }

    /**
     * Returns true if Quoin knows this etcd version. For a known version, Quoin knows which log entries it writes and
     * which entries would crash it. A later etcd version may write entries that Quoin does not know.
     */
    static boolean isKnown(@Nullable String version) {
        Matcher parts = MINOR.matcher(version == null ? "" : version);
        return parts.matches()
                && Integer.parseInt(parts.group(1)) == MAJOR
                && Integer.parseInt(parts.group(2)) >= FIRST_KNOWN
                && Integer.parseInt(parts.group(2)) <= LAST_KNOWN;
    }
}
