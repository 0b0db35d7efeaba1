package dev.quoin.tests.cluster.operations;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.tests.cluster.operations.Sequence.Tls;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.Status;
import java.nio.file.Path;
import java.time.Duration;

/** A member's process, configuration and firewall, and its entry in the member list. */
final class Machine implements AutoCloseable {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

    final NodeSpec spec;
    /** The URL at which the process listens. */
    Url actual;
    /** The URL in the member list. */
    Url registered;
    /** The member ID, or 0 if the machine is not in the member list. */
    long id;

    private final Firewall firewall;
    private final Tls tls;
    private final Path certificates;
    private boolean certified;
    private boolean blocked;
    private Node node;
    private ApiClient client;

    record Url(boolean secure, int port, int otherPort) {
        Url withOtherAddress() {
            return new Url(secure, otherPort, port);
        }

        Url withOtherScheme() {
            return new Url(!secure, port, otherPort);
        }

        String at(int anyPort) {
            return (secure ? "https" : "http") + "://127.0.0.1:" + anyPort;
        }

        @Override
        public String toString() {
            return at(port);
        }
    }

    Machine(String name, ServerProgram program, Path directory, Tls tls, Path certificates) {
        this.tls = tls;
        this.certificates = certificates;
        spec = NodeSpec.of(program, directory.resolve(name))
                .flag("--name", name)
                .flag("--heartbeat-interval", "200")
                .flag("--unsafe-no-fsync", "true")
                .environment("GOMAXPROCS", "1")
                .environment("QUOIN_GRPC_PEER_DIAL_TIMEOUT", "10s")
                .environment("QUOIN_MEMORY", "256MiB");
        Ports addresses = Ports.free();
        actual = new Url(tls == Tls.MUTUAL || tls == Tls.AUTOMATIC, addresses.peer(), addresses.client());
        registered = actual;
        firewall = new Firewall(spec.ports().peer());
    }

    void start() {
        certified |= tls != Tls.NONE || actual.secure;
        if (tls == Tls.AUTOMATIC) {
            spec.flag("--peer-auto-tls", "true");
        } else if (certified) {
            spec.flag("--peer-cert-file", certificates.resolve("member.crt").toString())
                    .flag("--peer-key-file", certificates.resolve("member.key").toString())
                    .flag(
                            "--peer-trusted-ca-file",
                            certificates.resolve("ca.crt").toString())
                    .flag("--peer-client-cert-auth", "true");
        }
        node = spec.flag("--listen-peer-urls", actual.at(spec.ports().peer()))
                .flag("--initial-advertise-peer-urls", actual.toString())
                .launch();
        if (!blocked) {
            unblock();
        }
    }

    void restart(Url url, boolean gracefully) {
        if (gracefully) {
            node.terminate();
        }
        close();
        actual = url;
        start();
    }

    void block(boolean established) {
        blocked = true;
        if (established) {
            firewall.blockAll();
        } else {
            firewall.blockNew();
        }
    }

    void unblock() {
        blocked = false;
        firewall.open(actual.port);
    }

    boolean isRunning() {
        return node != null && node.isAlive();
    }

    /** Returns true if this Quoin member has a link to the other member, and has dialed it if that is possible. */
    boolean hasLinkTo(Machine other) {
        return lastLogged(other, "peer became ").contains("peer became active")
                && !(canDial(other) && lastLogged(other, " be dialed ").contains("cannot be dialed"));
    }

    private String lastLogged(Machine other, String text) {
        return node.log().soFar().reversed().stream()
                .filter(line -> line.contains(text) && line.contains(Long.toHexString(other.id)))
                .findFirst()
                .orElse("");
    }

    boolean canDial(Machine other) {
        return !other.blocked && other.registered.equals(other.actual) && (certified || !other.actual.secure);
    }

    /** Returns true if a connection to the other machine needs TLS, but one of the two has no certificate. */
    boolean lacksCertificateFor(Machine other) {
        return (other.registered.secure || other.actual.secure) && !(certified && other.certified);
    }

    <R extends Message> R call(EtcdMethods method, Message.Builder request, Class<R> response) {
        if (client == null) {
            // An earlier connection attempt would fail, and gRPC would back off for a long time.
            if (node.log().soFar().stream().noneMatch(line -> line.contains("ready to serve client requests"))) {
                throw Status.UNAVAILABLE.withDescription("not ready").asRuntimeException();
            }
            client = new ApiClient(spec.ports(), CALL_TIMEOUT);
        }
        return client.call(method, request.build(), response);
    }

    String describe() {
        return "%s (%x) at %s, registered at %s%n%s"
                .formatted(spec.name(), id, actual, registered, node == null ? "" : node.logTail());
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
            client = null;
        }
        if (node != null) {
            node.close();
        }
        firewall.blockAll();
    }
}
