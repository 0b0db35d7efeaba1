package dev.quoin.server.discovery;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.transport.UrlAuthority;
import dev.quoin.server.config.ClusterSource;
import dev.quoin.server.config.InitialCluster;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.StartWait;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.naming.CommunicationException;
import javax.naming.NamingException;
import javax.naming.ServiceUnavailableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the initial cluster in DNS, for {@code --discovery-srv}. The {@code _etcd-server-ssl._tcp} records list the
 * members that use https, and the {@code _etcd-server._tcp} records list those that use http. A record that resolves to
 * one of this member's peer URLs is taken to be this member. The other members get numbers as names, as in etcd.
 */
public final class SrvDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(SrvDiscovery.class);

    private final NodeOptions options;
    private final ClusterSource.Srv srv;
    private final SearchList search = SearchList.ofSystem();

    /** True if a lookup had no definite result, so that a later attempt may find this member. */
    private boolean isUncertain;

    private SrvDiscovery(NodeOptions options, ClusterSource.Srv srv) {
        this.options = options;
        this.srv = srv;
    }

    /**
     * Looks up the cluster. Waits while the name servers fail, or while a host that may be this member has no address.
     *
     * @throws ConfigException if there are no records or none matches this member
     */
    public static InitialCluster find(NodeOptions options, ClusterSource.Srv srv) {
        return StartWait.until(() -> new SrvDiscovery(options, srv).find());
    }

    private InitialCluster find() {
        String suffix = srv.serviceName().isEmpty() ? "" : "-" + srv.serviceName();
        List<String> members = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        lookUp("https", "etcd-server-ssl" + suffix, members, failures);
        lookUp("http", "etcd-server" + suffix, members, failures);
        if (members.isEmpty()) {
            throw failed(String.join("; ", failures));
        }
        members.forEach(member -> LOG.atInfo().addKeyValue("node", member).log("found a member in DNS"));
        InitialCluster cluster = InitialCluster.parse(
                String.join(",", members), options.joining().cluster().token());
        if (!cluster.members().containsKey(options.identity().name())) {
            throw failed("cannot find local etcd member \"" + options.identity().name() + "\" in SRV records");
        }
        return cluster;
    }

    private RuntimeException failed(String why) {
        String message = "error setting up initial cluster: " + why;
        return isUncertain ? new StartWait.NotYetException(message) : new ConfigException(message);
    }

    private void lookUp(String scheme, String service, List<String> members, List<String> failures) {
        String failure = "";
        int unnamed = 0;
        List<String> found = new ArrayList<>();
        try {
            Map<InetSocketAddress, URI> own = own();
            for (SrvRecords.Target target : SrvRecords.find("_" + service + "._tcp." + srv.domain(), search)) {
                URI self = self(target, own);
                String url = scheme + "://" + target.host() + ":" + target.port();
                if (self != null && !scheme.equals(self.getScheme())) {
                    failure = "bootstrap at " + url + " from DNS for " + service
                            + " has scheme mismatch with expected peer " + self;
                } else {
                    found.add((self == null
                                    ? Integer.toString(unnamed++)
                                    : options.identity().name()) + "=" + url);
                }
            }
        } catch (NamingException | UnknownHostException e) {
            failure = reason(e);
            isUncertain |= e instanceof UnknownHostException
                    || e instanceof CommunicationException
                    || e instanceof ServiceUnavailableException;
        }
        if (found.isEmpty()) {
            failures.add("error querying DNS SRV records for _" + service + " " + failure);
        }
        members.addAll(found);
    }

    /**
     * Returns a one-line description of a failure. Some of the JDK's messages contain line breaks and class names,
     * which the description omits.
     */
    private static String reason(Exception e) {
        return e instanceof UnknownHostException
                ? "lookup " + e.getMessage() + ": no such host"
                : String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
    }

    private Map<InetSocketAddress, URI> own() throws UnknownHostException {
        Map<InetSocketAddress, URI> own = new HashMap<>();
        for (URI url : options.urls().advertisePeer()) {
            resolve(UrlAuthority.host(url), UrlAuthority.port(url)).forEach(address -> own.putIfAbsent(address, url));
        }
        return own;
    }

    /**
     * Returns this member's URL that matches the target, or null if the target is another member. A target that does
     * not resolve counts as another member, and is not skipped. If such targets were skipped, each member might form a
     * separate cluster with only the members whose names it can resolve.
     */
    private @Nullable URI self(SrvRecords.Target target, Map<InetSocketAddress, URI> own) {
        try {
            return resolve(target.host(), target.port()).stream()
                    .map(own::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
        } catch (UnknownHostException e) {
            LOG.atWarn().addKeyValue("host", target.host()).log("cannot resolve a member found in DNS");
            isUncertain = true;
            return null;
        }
    }

    private static List<InetSocketAddress> resolve(String host, int port) throws UnknownHostException {
        return Arrays.stream(InetAddress.getAllByName(host))
                .map(address -> new InetSocketAddress(address, port))
                .toList();
    }
}
