package dev.quoin.auth.tls.check;

import dev.quoin.api.host.Agent;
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

/**
 * Checks the remote address of a connection against the hosts in its certificate, as etcd does. The certificate must
 * contain the address itself, a DNS name that resolves to the address, or a name that a reverse lookup of the address
 * returns. Lookups run on a dedicated thread. Thread-safe.
 */
public final class RemoteAddressCheck implements AutoCloseable {
    /**
     * The maximum number of queued lookups, which is ample for a cluster's members. While the queue is full,
     * connections that need a lookup are rejected and must retry.
     */
    private static final int MAX_WAITING = 256;

    private final Agent lookups;

    private final AddressNames addresses;

    /** Starts the lookup thread. */
    public RemoteAddressCheck(Host host) {
        this(host, AddressNames.ofSystem());
    }

    RemoteAddressCheck(Host host, AddressNames addresses) {
        this.addresses = addresses;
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
        CompletableFuture<Optional<String>> result = new CompletableFuture<>();
        if (!lookups.offer(() -> result.complete(lookUp(hosts.names(), remote)))) {
            return refused("too many pending DNS lookups");
        }
        return result;
    }

    private static CompletionStage<Optional<String>> refused(String why) {
        return CompletableFuture.completedFuture(Optional.of(why));
    }

    private Optional<String> lookUp(List<String> names, InetAddress remote) {
        for (String name : names) {
            if (!name.startsWith("*.") && leadsTo(name, remote)) {
                return Optional.empty();
            }
        }
        if (addresses.anyMatch(remote, own -> names.stream().anyMatch(name -> covers(name, own)))) {
            return Optional.empty();
        }
        return Optional.of("tls: \"" + remote.getHostAddress() + "\" does not match any of DNSNames [\""
                + String.join("\" \"", names) + "\"]");
    }

    private static boolean covers(String name, String own) {
        return name.equals(own) || (name.startsWith("*.") && own.endsWith(name.substring(1)));
    }

    private static boolean leadsTo(String name, InetAddress remote) {
        try {
            return Arrays.asList(InetAddress.getAllByName(name)).contains(remote);
        } catch (UnknownHostException e) {
            return false;
        }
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
