package dev.quoin.ctl.run;

import dev.quoin.ctl.client.ClientConfig;
import dev.quoin.ctl.client.Endpoint;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.text.Reason;
import dev.quoin.protocol.error.EtcdError;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;

/** Suggests how to resolve an error. */
final class Hints {
    private static final int PROBE_MILLIS = 200;
    private static final Map<EtcdError, String> ADVICE = Map.ofEntries(
            Map.entry(
                    EtcdError.USER_EMPTY, "The cluster requires authentication: add --user NAME, or choose a context."),
            Map.entry(EtcdError.PERMISSION_DENIED, "Check the user's permissions with user get and role get."),
            Map.entry(EtcdError.AUTH_FAILED, "Check --user and --password; a user name must not contain a colon."),
            Map.entry(EtcdError.COMPACTED, "This revision was compacted: omit --rev, or use a later revision."),
            Map.entry(
                    EtcdError.FUTURE_REV,
                    "This revision does not exist yet: get -w fields prints the current revision."),
            Map.entry(
                    EtcdError.NO_SPACE,
                    "Free space with compaction, del and defrag, then alarm disarm. "
                            + "If alarm list is empty, see quota list."),
            Map.entry(
                    EtcdError.REQUEST_TOO_MANY_REQUESTS,
                    "The member is overloaded, or a quota limits this prefix or client: see quota list."),
            Map.entry(EtcdError.LEASE_NOT_FOUND, "lease list prints the existing leases."),
            Map.entry(EtcdError.MEMBER_NOT_FOUND, "member list prints the member IDs."),
            Map.entry(EtcdError.EMPTY_KEY, "For all keys, add --prefix or --from-key."),
            Map.entry(EtcdError.ROLE_NOT_FOUND, "role list prints the existing roles."),
            Map.entry(EtcdError.USER_NOT_FOUND, "user list prints the existing users."),
            Map.entry(
                    EtcdError.NO_LEADER,
                    "A majority of the members must be running and " + "connected: see endpoint health --cluster."));

    private Hints() {}

    static String after(RpcException failure, ClientConfig config) {
        if (failure.isAfterTlsFailure()) {
            // The client prints the handshake's error.
            return "";
        }
        if (failure.isTimeout()) {
            StringBuilder lines = new StringBuilder();
            config.endpoints().forEach(each -> lines.append("\n").append(probe(Endpoint.of(each))));
            return lines.toString();
        }
        if (failure.isUnimplemented()) {
            return "\nThe server does not implement this method: it is too old, or it is not an etcd server.";
        }
        return ADVICE.entrySet().stream()
                .filter(each -> failure.is(each.getKey()))
                .map(each -> "\n" + each.getValue())
                .findFirst()
                .orElse("");
    }

    private static String probe(Endpoint endpoint) {
        if (endpoint.socket()) {
            return endpoint.text() + " did not respond: is a member listening on this socket?";
        }
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), PROBE_MILLIS);
            return endpoint.text() + " accepts connections but did not respond in time: check "
                    + "the scheme (http or https), --cacert, and whether the "
                    + "cluster has a leader; or raise --command-timeout.";
        } catch (IOException | IllegalArgumentException e) {
            return endpoint.text() + " cannot be reached (" + Reason.of(e)
                    + "): check --endpoints, and whether the member is running.";
        }
    }
}
