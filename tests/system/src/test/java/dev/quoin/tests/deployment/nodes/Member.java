package dev.quoin.tests.deployment.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.tests.harness.CommandResult;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A client of one member. It runs curl on cp1 and uses the JSON API, so it is the same for etcd and Quoin, and needs
 * little CPU. One thread at a time may use it.
 */
final class Member {
    private static final String ACKNOWLEDGED = "200 0";
    private static final String CLUSTER_DNS = "10.96.0.10";

    private final Lab lab;
    private final String host;
    private final boolean inPod;

    /** The options of each request, as lines of a curl configuration. Empty after a failure. */
    private String options = "";

    private Member(Lab lab, String host, boolean inPod) {
        this.lab = lab;
        this.host = host;
        this.inPod = inPod;
    }

    /** Returns the member in the static pod of a control plane node. */
    static Member onNode(Lab lab, String node) {
        return new Member(lab, ControlPlane.address(node), false);
    }

    /** Returns a member of the chart's cluster. The client logs in as the user that {@link Release} creates. */
    static Member inPod(Lab lab, String pod) {
        return new Member(lab, pod + ".quoin.default.svc", true);
    }

    /** Puts 5 keys per second until a request fails, and returns the acknowledged keys. */
    List<String> put(List<String> keys) {
        if (options.isEmpty() && !connect()) {
            return List.of();
        }
        String requests = keys.stream()
                .map(key -> request("kv/put", "{'key': '%1$s', 'value': '%1$s'}".formatted(encode(key)), 5)
                        + "output = /dev/null\nwrite-out = \"%{http_code} %{exitcode}\\n\"\n")
                .collect(Collectors.joining("next\n"));
        CommandResult result = lab.shell("cp1", "curl -s --rate 5/s --fail-early -K -", requests);
        if (result.exitCode() != 0) {
            options = "";
        }
        List<String> statuses = result.text().lines().toList();
        return IntStream.range(0, statuses.size())
                .filter(i -> statuses.get(i).equals(ACKNOWLEDGED))
                .mapToObj(keys::get)
                .toList();
    }

    /** Returns the keys with a prefix whose value is the key itself, from a linearizable read. */
    List<String> keys(String prefix) {
        String range = "{'key': '%s', 'range_end': '%s'}".formatted(encode(prefix), encode(prefix + "~"));
        return query("kv/range", range, ".kvs[]? | select(.key == .value) | .key | @base64d")
                .lines()
                .toList();
    }

    long revision() {
        return Long.parseLong(query("kv/range", "{'key': '" + encode("/app/") + "'}", ".header.revision"));
    }

    boolean isLeader() {
        return query("maintenance/status", "{}", ".leader == .header.member_id").equals("true");
    }

    private String query(String path, String body, String filter) {
        if (!connect()) {
            throw new AssertionError("cannot resolve " + host + ", or cannot log in");
        }
        return send(path, body, filter).expectSuccess().text().strip();
    }

    private CommandResult send(String path, String body, String filter) {
        return lab.shell("cp1", "set -o pipefail; curl -sS -K - | jq -r '" + filter + "'", request(path, body, 30));
    }

    /** Sets the options. A new pod has another address, and a restarted member has lost its tokens. */
    private boolean connect() {
        if (!inPod) {
            options = certificates("/etc/kubernetes/pki/etcd", "healthcheck-client");
            return true;
        }
        String lookup = "busybox nslookup -type=a %s.cluster.local %s | sed -n 's/^Address: //p'";
        String address =
                lab.shell("cp1", lookup.formatted(host, CLUSTER_DNS), "").text().strip();
        if (address.isEmpty()) {
            return false;
        }
        options = certificates("/var/tmp", "anonymous") + "connect-to = \"::" + address + ":\"\n";
        CommandResult login = send("auth/authenticate", "{'name': 'ann', 'password': 'secret'}", ".token");
        boolean loggedIn = login.exitCode() == 0;
        options =
                loggedIn ? options + "header = \"Authorization: " + login.text().strip() + "\"\n" : "";
        return loggedIn;
    }

    private static String certificates(String directory, String name) {
        return "cacert = %1$s/ca.crt\ncert = %1$s/%2$s.crt\nkey = %1$s/%2$s.key\n".formatted(directory, name);
    }

    /** Returns a curl configuration. The body is JSON with single quotes. */
    private String request(String path, String body, int seconds) {
        return options
                + "url = https://%s:2379/v3/%s\ndata = \"%s\"\nfail\nconnect-timeout = 5\nmax-time = %d\n"
                        .formatted(host, path, body.replace("'", "\\\""), seconds);
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return host;
    }
}
