package dev.quoin.tests.simulated.calls;

import com.google.protobuf.ByteString;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.PasswordCheck;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.auth.TokenCheck;
import dev.quoin.api.host.DiskFile;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.auth.rules.MethodRules;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.peer.StatusRpc;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.node.AuthOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.watchers.WatcherListResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import dev.quoin.transport.http.json.JsonException;
import dev.quoin.transport.http.json.RequestJson;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A member that defers the calls with {@link #token} until {@link #release}. */
final class DeferringMember implements AutoCloseable {
    private static final String LEADER_URL = "http://localhost:2381";
    private static final Identity EXTERNAL_ROOT = new Identity("root", Identity.TOKEN);

    /** The reasons for which a call waits before it reaches its handler. */
    enum Deferral {
        PENDING_LOGIN,
        TOKEN_AHEAD,
        UNKNOWN_SESSION,
        TOKEN_CHECK,
        NEW_ROLE_ACCOUNT,
        RELAYED_WRITE;

        boolean appliesTo(EtcdMethods method) {
            MethodRules rules = MethodRules.of(method);
            return switch (this) {
                case PENDING_LOGIN, TOKEN_AHEAD, UNKNOWN_SESSION, TOKEN_CHECK, NEW_ROLE_ACCOUNT ->
                    rules.guard() != MethodRules.Guard.PUBLIC;
                case RELAYED_WRITE ->
                    rules.stream() == MethodRules.StreamKind.READ || rules.stream() == MethodRules.StreamKind.BACKUP;
            };
        }
    }

    final Authenticator directory = new Directory();
    final NodeFixture member;
    final String token;

    private final Deferral deferral;
    private final CompletableFuture<Identity> checked = new CompletableFuture<>();
    private final List<InternalRaftRequest> missing = new ArrayList<>();

    DeferringMember(Deferral deferral) throws IOException {
        this.deferral = deferral;
        NodeFixture.SimulatedHome home = new NodeFixture.SimulatedHome();
        member = start(home);
        token = switch (deferral) {
            case PENDING_LOGIN, TOKEN_AHEAD -> logInElsewhere("root");
            case UNKNOWN_SESSION -> logInElsewhere("ann");
            case TOKEN_CHECK -> "opaque";
            case NEW_ROLE_ACCOUNT -> {
                checked.complete(new Identity("dir:ann", Identity.TOKEN, Set.of("dir:dev")));
                yield "opaque";
            }
            case RELAYED_WRITE -> relayWrite(home);
        };
        member.log().holdBarriers();
    }

    void release() {
        missing.forEach(entry -> member.log().apply(entry.toBuilder()));
        checked.complete(EXTERNAL_ROOT);
        member.log().releaseBarriers();
    }

    long countWatches(String key) throws IOException {
        ByteString list = call(member, logIn(member, "root"), EtcdMethods.WATCHERS_LIST, "{}");
        return WatcherListResponse.parseFrom(list).getWatchesList().stream()
                .filter(watch -> watch.getKey().toStringUtf8().equals(key))
                .count();
    }

    /** Changes the roles and logs in on a member with the same history. This member lacks those entries. */
    private String logInElsewhere(String user) throws IOException {
        try (NodeFixture other = start(new NodeFixture.SimulatedHome())) {
            List<byte[]> log = other.log().commands;
            int shared = log.size();
            call(other, logIn(other, "root"), EtcdMethods.AUTH_ROLE_ADD, "{'name':'other'}");
            String issued = logIn(other, user);
            for (byte[] entry : log.subList(shared, log.size())) {
                missing.add(InternalRaftRequest.parseFrom(entry));
            }
            return issued;
        }
    }

    /** Stalls the member during one write, which a leader at a later index serves. */
    private String relayWrite(NodeFixture.SimulatedHome home) throws IOException {
        String root = logIn(member, "root");
        byte[] appliedIndex = new WireBuffer(8).varint(1, 1000).toByteArray();
        home.network.locate(URI.create(LEADER_URL), 2);
        PeerHub leader = new PeerHub(home.network.connect(2));
        leader.respond("relay", (_, respond) -> respond.done(appliedIndex));
        new StatusRpc(leader, 2, 0).contribute((status, _) -> status.setRelayIndex(1000));
        leader.start(null);
        member.log().addVoter(2, LEADER_URL);
        member.log().lead(2);
        member.host.simulation().runUntilIdle();
        member.log().trouble = "the disk hangs";
        member.host.simulation().runFor(Duration.ofMillis(300));
        call(member, root, EtcdMethods.KV_PUT, "{'key':'aw=='}");
        member.log().trouble = "";
        return root;
    }

    /** Starts a member with users, the lease 1, and a leader of the election {@code k}. */
    private NodeFixture start(NodeFixture.SimulatedHome home) throws IOException {
        home.providers = directory;
        home.host.disk().createDirectories(Path.of("keys"));
        try (DiskFile file = home.host.disk().open(Path.of("keys", "jwt"))) {
            file.write(StandardCharsets.UTF_8.encode("k".repeat(32)), 0);
        }
        String tokens = deferral == Deferral.TOKEN_AHEAD ? "jwt,sign-method=HS256,priv-key=keys/jwt" : "simple";
        FeatureOptions usual = FeatureOptions.DEFAULT;
        FeatureOptions options = new FeatureOptions(
                usual.requests(),
                usual.leases(),
                usual.watch(),
                usual.store(),
                usual.cluster(),
                usual.corruption(),
                usual.compaction(),
                AuthOptions.of(tokens, Duration.ofMinutes(5), 4, 1),
                usual.metering());
        NodeFixture node = new NodeFixture(options, AuditHook.NONE, home);
        call(node, "", EtcdMethods.LEASE_GRANT, "{'ID':1,'TTL':600}");
        call(node, "", EtcdMethods.ELECTION_CAMPAIGN, "{'name':'aw==','lease':1}");
        call(node, "", EtcdMethods.AUTH_USER_ADD, "{'name':'root','password':'pw'}");
        call(node, "", EtcdMethods.AUTH_USER_GRANT_ROLE, "{'user':'root','role':'root'}");
        call(node, "", EtcdMethods.AUTH_ROLE_ADD, "{'name':'dir:dev'}");
        call(
                node,
                "",
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                "{'name':'dir:dev','perm':{'permType':'READWRITE','key':'AA==','range_end':'AA=='}}");
        call(node, "", EtcdMethods.AUTH_ENABLE, "{}");
        return node;
    }

    private static String logIn(NodeFixture node, String user) throws IOException {
        ByteString response = call(node, "", EtcdMethods.AUTHENTICATE, "{'name':'" + user + "','password':'pw'}");
        return AuthenticateResponse.parseFrom(response).getToken();
    }

    private static ByteString call(NodeFixture node, String token, EtcdMethods method, String json) throws IOException {
        try {
            byte[] request = RequestJson.encode(new StringReader(json.replace('\'', '"')), method.request());
            return node.call(method, method.request().getParserForType().parseFrom(request), Map.of("token", token))
                    .response();
        } catch (JsonException e) {
            throw new IllegalArgumentException(json, e);
        }
    }

    @Override
    public void close() {
        member.close();
    }

    private final class Directory implements Authenticator {
        @Override
        public Optional<TlsMaterial> tls(Listener listener) {
            return Optional.empty();
        }

        @Override
        public Identity identify(Credentials credentials) {
            return Identity.anonymous();
        }

        @Override
        public Optional<PasswordCheck> passwordCheck() {
            return Optional.of((_, _, _) -> CompletableFuture.completedFuture(EXTERNAL_ROOT));
        }

        @Override
        public Optional<TokenCheck> tokenCheck() {
            return Optional.of((_, _) -> checked);
        }

        @Override
        public void close() {}
    }
}
