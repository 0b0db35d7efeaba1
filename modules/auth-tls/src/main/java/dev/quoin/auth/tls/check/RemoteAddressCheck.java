package dev.quoin.auth.tls.check;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.support.HostNames;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the remote address of a connection against the hosts in its certificate, as etcd does. The certificate must
 * contain the address itself, a DNS name that resolves to the address, or a name that a reverse lookup of the address
 * returns. The hosts file is read first, by the caller, so a silent name server delays no member that is listed there.
 * DNS lookups run on a dedicated thread. Thread-safe.
 */
public final class RemoteAddressCheck implements AutoCloseable {
    /**
     * The maximum number of queued lookups, which is ample for a cluster's members. While the queue is full,
     * connections that need a lookup are rejected and must retry.
     */
    private static final int MAX_WAITING = 256;

    /** A lookup that takes longer has probably waited for a silent name server. */
    private static final long SLOW_NANOS = 2_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(RemoteAddressCheck.class);

    private final Clock clock;
    private final Agent lookups;

    private final AddressNames addresses;

    /** Starts the lookup thread. */
    public RemoteAddressCheck(Host host) {
        this(host, AddressNames.ofSystem());
    }

    RemoteAddressCheck(Host host, AddressNames addresses) {
        this.addresses = addresses;
        clock = host.clock();
        lookups = host.startAgent("tls-lookup", MAX_WAITING, () -> {});
    }

    /** Completes with the reason for rejecting the connection, or with an empty value if it is accepted. */
    public CompletionStage<Optional<String>> check(X509Certificate certificate, InetAddress remote) {
        HostNames hosts = HostNames.of(certificate);
        if (hosts.isEmpty() || hosts.addresses().contains(remote)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (hosts.names().isEmpty()) {
            return refused(
                    "x509: certificate is valid for " + texts(hosts.addresses()) + ", not " + remote.getHostAddress());
        }
        if (addresses.inHosts(remote).anyMatch(own -> covers(hosts.names(), own))) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletableFuture<Optional<String>> result = new CompletableFuture<>();
        if (!lookups.offer(() -> result.complete(timedLookUp(hosts.names(), remote)))) {
            return refused("too many pending DNS lookups");
        }
        return result;
    }

    private static CompletionStage<Optional<String>> refused(String why) {
        return CompletableFuture.completedFuture(Optional.of(why));
    }

    /** Names DNS as the cause of a delay, because the remote member only sees a timeout. */
    private Optional<String> timedLookUp(List<String> names, InetAddress remote) {
        long start = clock.nanoTime();
        Optional<String> refusal = lookUp(names, remote);
        long nanos = clock.nanoTime() - start;
        if (nanos > SLOW_NANOS) {
            LOG.atWarn()
                    .addKeyValue("remote-addr", remote.getHostAddress())
                    .addKeyValue("dns-names", names)
                    .addKeyValue("took", nanos / 1_000_000 + "ms")
                    .log("slow DNS lookups delay a connection; check the name server, or add the address with one of"
                            + " its certificate's names to /etc/hosts");
        }
        return refusal;
    }

    private Optional<String> lookUp(List<String> names, InetAddress remote) {
        String failure = "";
        for (String name : names) {
            try {
                if (!name.startsWith("*.")
                        && Arrays.asList(InetAddress.getAllByName(name)).contains(remote)) {
                    return Optional.empty();
                }
            } catch (UnknownHostException e) {
                failure = " (DNS lookup failed: " + e.getMessage() + ")";
            }
        }
        if (addresses.anyMatch(remote, own -> covers(names, own))) {
            return Optional.empty();
        }
        return Optional.of("tls: \"" + remote.getHostAddress() + "\" does not match any of DNSNames [\""
                + String.join("\" \"", names) + "\"]" + failure);
    }

    private static boolean covers(List<String> names, String own) {
        return names.stream()
                .anyMatch(name -> name.equals(own) || (name.startsWith("*.") && own.endsWith(name.substring(1))));
    }

    private static String texts(List<InetAddress> addresses) {
        return String.join(
                ", ", addresses.stream().map(InetAddress::getHostAddress).toList());
    }

    @Override
    public void close() {
        lookups.close();
    }
}
