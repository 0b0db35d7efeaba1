package dev.quoin.tests.torture.drill;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.auth.UserAddOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthStatusRequest;
import dev.quoin.protocol.rpc.AuthStatusResponse;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The operator's requests and waits. The reference store must not observe a cluster that this client writes to. */
final class Client {
    /** The only key that this client writes. */
    static final ByteString MARKER = ByteString.copyFromUtf8("drill/marker");

    private static final ByteString ALL = ByteString.copyFromUtf8("\0");
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);
    private static final Duration START_BOUND = Duration.ofMinutes(5);

    private final Journal journal;
    private final Duration bound;
    private String lastError = "none";

    Client(Journal journal, Duration bound) {
        this.journal = journal;
        this.bound = bound;
    }

    /** Returns the time within which a healthy cluster must make progress. */
    Duration bound() {
        return bound;
    }

    /** Returns all keys from a linearizable read, or empty if the member does not serve. */
    Optional<List<KeyValue>> read(Member member) {
        RangeRequest all =
                RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build();
        return call(member, EtcdMethods.KV_RANGE, all, RangeResponse.class).map(RangeResponse::getKvsList);
    }

    /** Writes the marker, and returns its revision, or empty if the member does not serve. */
    Optional<Long> mark(Member member) {
        return call(
                        member,
                        EtcdMethods.KV_PUT,
                        PutRequest.newBuilder().setKey(MARKER).build(),
                        PutResponse.class)
                .map(response -> response.getHeader().getRevision());
    }

    /** Returns true if authentication is enabled, or empty if the member does not serve. */
    Optional<Boolean> authenticates(Member member) {
        return call(member, EtcdMethods.AUTH_STATUS, AuthStatusRequest.getDefaultInstance(), AuthStatusResponse.class)
                .map(AuthStatusResponse::getEnabled);
    }

    /** Adds the user {@code root} to a new cluster, enables authentication, and waits until all members know it. */
    void enableAuthentication(List<Member> members) {
        Member first = members.getFirst();
        AuthUserAddRequest add = AuthUserAddRequest.newBuilder()
                .setName("root")
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                .build();
        AuthUserGrantRoleRequest grant = AuthUserGrantRoleRequest.newBuilder()
                .setUser("root")
                .setRole("root")
                .build();
        // A step can fail because an earlier attempt has taken effect, so only the result counts.
        BooleanSupplier enabled = () -> {
            var _ = call(first, EtcdMethods.AUTH_USER_ADD, add, Message.class);
            var _ = call(first, EtcdMethods.AUTH_USER_GRANT_ROLE, grant, Message.class);
            var _ = call(first, EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance(), Message.class);
            return members.stream()
                    .allMatch(member ->
                            read(member).isPresent() && authenticates(member).orElse(false));
        };
        journal.require(await(enabled, START_BOUND), () -> "cannot enable authentication; last error: " + lastError);
        journal.sleep(Duration.ZERO);
    }

    /** Adds a user with a password and the role {@code root}. */
    void addAdministrator(Member member, String name, String password) {
        AuthUserAddRequest add = AuthUserAddRequest.newBuilder()
                .setName(name)
                .setPassword(password)
                .build();
        AuthUserGrantRoleRequest grant = AuthUserGrantRoleRequest.newBuilder()
                .setUser(name)
                .setRole("root")
                .build();
        var _ = insist(
                () -> {
                    var _ = call(member, EtcdMethods.AUTH_USER_ADD, add, Message.class);
                    return call(member, EtcdMethods.AUTH_USER_GRANT_ROLE, grant, Message.class);
                },
                "cannot add the user " + name);
    }

    /** Repeats a request until it succeeds, and reports a violation if the bound expires. */
    <T> T insist(Supplier<Optional<T>> request, String violation) {
        Optional<T> response = poll(request, bound);
        journal.require(
                response.isPresent(),
                () -> violation + "; last error: " + lastError + " (bound: " + bound.toSeconds() + " s)");
        return response.orElseThrow(Journal.Stopped::new);
    }

    /** Waits for a condition, and reports a violation if the bound expires. */
    void require(BooleanSupplier condition, Supplier<String> violation) {
        journal.require(await(condition, bound), () -> violation.get() + " (bound: " + bound.toSeconds() + " s)");
        journal.sleep(Duration.ZERO);
    }

    /** Waits for a condition, and returns false if the timeout expires. */
    boolean await(BooleanSupplier condition, Duration timeout) {
        long deadline = journal.now() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (journal.now() >= deadline) {
                return false;
            }
            journal.sleep(RETRY_INTERVAL);
        }
        return true;
    }

    /** Repeats a request until it succeeds, and returns empty if the timeout expires. */
    <T> Optional<T> poll(Supplier<Optional<T>> request, Duration timeout) {
        long deadline = journal.now() + timeout.toNanos();
        Optional<T> response = request.get();
        while (response.isEmpty() && journal.now() < deadline) {
            journal.sleep(RETRY_INTERVAL);
            response = request.get();
        }
        return response;
    }

    private <R extends Message> Optional<R> call(Member member, EtcdMethods method, Message request, Class<R> type) {
        try {
            return member.process().map(process -> process.call(method, request, type));
        } catch (StatusRuntimeException e) {
            lastError = member + " " + method + ": " + e.getMessage();
            journal.history("operator: " + lastError);
            return Optional.empty();
        }
    }
}
