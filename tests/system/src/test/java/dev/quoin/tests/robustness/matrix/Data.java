package dev.quoin.tests.robustness.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.auth.UserAddOptions;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The content of a member's store, and the steps that create it. */
final class Data {
    /** The v2 root. It is also the name of a lock and of an election, so all records are contenders. */
    static final String ROOT = "/_v2/keys";
    /** The v2 directory {@code /d}, which holds the records. */
    static final String DIRECTORY = ROOT + "/d";

    static final ByteString FROM = ByteString.copyFromUtf8(DIRECTORY + "/");
    static final ByteString TO = ByteString.copyFromUtf8(DIRECTORY + "0");
    static final int LEASES = 10_000;
    /** The number of users, of roles, of the first user's roles, and of the first role's permissions. */
    static final int NAMES = 20;

    private static final int NAME_BYTES = 20_000;
    private static final long TTL_SECONDS = 1_000_000;

    final Shape shape;
    private final Supplier<ApiClient> client;
    /** The lease of all records. */
    long lease = LEASES;
    /** The lease of the oldest contender. */
    long owner;
    /** The revision of the first record. */
    long firstRevision;
    /** The revision that deleted all records, or 0 if they exist. */
    long deletion;

    private @Nullable ApiStream watches;
    private boolean hasLeases;
    private boolean hasUsers;

    Data(Shape shape, Supplier<ApiClient> client) {
        this.shape = shape;
        this.client = client;
    }

    static String name(int number) {
        return number + "n".repeat(NAME_BYTES);
    }

    long revision() {
        return count().getHeader().getRevision();
    }

    RangeResponse count() {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(FROM)
                .setRangeEnd(TO)
                .setCountOnly(true)
                .build();
        return client.get().call(EtcdMethods.KV_RANGE, request, RangeResponse.class);
    }

    /** Writes the records unless they exist. */
    void load() {
        if (count().getCount() != shape.count) {
            clear();
            write();
        }
    }

    /** Writes the records behind a new holder of the lock, because a client that disconnects releases the lock. */
    void loadBehindOwner() {
        ByteString root = ByteString.copyFromUtf8(ROOT + "/");
        call(
                EtcdMethods.KV_DELETE_RANGE,
                DeleteRangeRequest.newBuilder().setKey(root).setRangeEnd(ByteString.copyFromUtf8(ROOT + "0")));
        owner = ++lease;
        call(EtcdMethods.LEASE_GRANT, grant(owner));
        call(
                EtcdMethods.LOCK_LOCK,
                LockRequest.newBuilder().setName(ByteString.copyFromUtf8(ROOT)).setLease(owner));
        load();
    }

    /** Removes the records and their history, and prepares for {@link #write}. */
    void clear() {
        delete();
        call(EtcdMethods.LEASE_GRANT, grant(++lease));
        call(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(DIRECTORY))
                        .setValue(ByteString.copyFromUtf8("v2 d set 0 0 loud\n")));
        firstRevision = revision() + 1;
        call(
                EtcdMethods.KV_COMPACT,
                CompactionRequest.newBuilder().setRevision(firstRevision - 1).setPhysical(true));
        deletion = 0;
    }

    void write() {
        pipeline(EtcdMethods.KV_TXN, Math.ceilDiv(shape.count, shape.perRequest()), 2, this::batch);
    }

    private Message.Builder batch(int number) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        int from = number * shape.perRequest();
        for (int i = from; i < Math.min(shape.count, from + shape.perRequest()); i++) {
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put(i)));
        }
        return txn;
    }

    PutRequest.Builder put(int number) {
        return PutRequest.newBuilder()
                .setKey(shape.key(DIRECTORY, number))
                .setValue(shape.value())
                .setLease(lease);
    }

    /** Leaves a revision that deleted all records. */
    void loadAndDelete() {
        // The request of a client that disconnected in the previous cell may delete the records first.
        while (deletion == 0) {
            load();
            delete();
        }
    }

    void reloadAndDelete() {
        deletion = 0;
        loadAndDelete();
    }

    /** Watches single records until {@link #release}. */
    void watch() {
        ApiStream stream = client.get().open(EtcdMethods.WATCH);
        watches = stream;
        for (int i = 0; i < Math.min(shape.count, shape == Shape.LONG_KEYS ? 40 : 2000); i++) {
            stream.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(shape.key(DIRECTORY, i)))
                    .build());
            assertThat(stream.next(WatchResponse.class).getCancelReason()).isEmpty();
        }
    }

    void release() {
        if (watches != null) {
            watches.close();
            watches = null;
        }
    }

    void delete() {
        DeleteRangeRequest all =
                DeleteRangeRequest.newBuilder().setKey(FROM).setRangeEnd(TO).build();
        DeleteRangeResponse response = client.get().call(EtcdMethods.KV_DELETE_RANGE, all, DeleteRangeResponse.class);
        deletion = response.getDeleted() == shape.count ? response.getHeader().getRevision() : 0;
    }

    void grantLeases() {
        if (!hasLeases) {
            hasLeases = true;
            pipeline(EtcdMethods.LEASE_GRANT, LEASES, 500, number -> grant(-1L - number));
        }
    }

    private static Message.Builder grant(long id) {
        return LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL_SECONDS);
    }

    void addUsers() {
        for (int i = 0; i < NAMES && !hasUsers; i++) {
            call(EtcdMethods.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(name(i)));
            call(
                    EtcdMethods.AUTH_USER_ADD,
                    AuthUserAddRequest.newBuilder()
                            .setName(name(i))
                            .setOptions(UserAddOptions.newBuilder().setNoPassword(true)));
            call(
                    EtcdMethods.AUTH_USER_GRANT_ROLE,
                    AuthUserGrantRoleRequest.newBuilder().setUser(name(0)).setRole(name(i)));
            call(
                    EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                    AuthRoleGrantPermissionRequest.newBuilder()
                            .setName(name(0))
                            .setPerm(Permission.newBuilder().setKey(shape.key(DIRECTORY, i))));
        }
        hasUsers = true;
    }

    private void call(EtcdMethods method, Message.Builder request) {
        client.get().call(method, request.build(), Message.class);
    }

    private void pipeline(EtcdMethods method, int count, int window, IntFunction<Message.Builder> requests) {
        Deque<CompletableFuture<Message>> pending = new ArrayDeque<>();
        for (int i = 0; i < count; i++) {
            if (pending.size() == window) {
                pending.remove().join();
            }
            pending.add(client.get().callAsync(method, requests.apply(i).build()));
        }
        pending.forEach(CompletableFuture::join);
    }
}
