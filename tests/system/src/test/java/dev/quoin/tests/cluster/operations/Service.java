package dev.quoin.tests.cluster.operations;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * The service that clients get from a cluster, by machine number.
 *
 * @param keys the machines that complete a write and a linearizable read
 * @param leases those of them that also complete a lease request, which takes an RPC to the leader
 * @param leader the leader, or -1 if none serves
 */
record Service(Set<Integer> keys, Set<Integer> leases, int leader) {
    static final Service AT_START = new Service(Set.of(0, 1, 2), Set.of(0, 1, 2), -1);

    private static final ByteString KEY = ByteString.copyFromUtf8("key");

    /** Tries each request once on every member. */
    static Service probe(List<Machine> machines) {
        Set<Integer> keys = new ConcurrentSkipListSet<>();
        Set<Integer> leases = new ConcurrentSkipListSet<>();
        AtomicInteger leader = new AtomicInteger(-1);
        IntStream.range(0, machines.size())
                .filter(i -> machines.get(i).id != 0 && machines.get(i).isRunning())
                .mapToObj(i -> inBackground(() -> {
                    Machine machine = machines.get(i);
                    write(machine);
                    machine.call(EtcdMethods.KV_RANGE, RangeRequest.newBuilder().setKey(KEY), Message.class);
                    if (leaderId(machine) == machine.id) {
                        leader.set(i);
                    }
                    keys.add(i);
                    if (findsLease(machine)) {
                        leases.add(i);
                    }
                }))
                .toList()
                .forEach(CompletableFuture::join);
        return new Service(keys, leases, leader.get());
    }

    private static CompletableFuture<Void> inBackground(Runnable requests) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        requests.run();
                    } catch (StatusRuntimeException e) {
                        // The result of the probe shows the failure.
                    }
                },
                Thread::startVirtualThread);
    }

    private static void write(Machine machine) {
        machine.call(EtcdMethods.KV_PUT, PutRequest.newBuilder().setKey(KEY), Message.class);
    }

    private static boolean findsLease(Machine machine) {
        long id = machine.call(
                        EtcdMethods.LEASE_GRANT, LeaseGrantRequest.newBuilder().setTTL(3600), LeaseGrantResponse.class)
                .getID();
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id);
        return machine.call(EtcdMethods.LEASE_TIME_TO_LIVE, request, LeaseTimeToLiveResponse.class)
                        .getTTL()
                > 0;
    }

    private static long leaderId(Machine machine) {
        return machine.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.newBuilder(), StatusResponse.class)
                .getLeader();
    }

    boolean covers(Service other) {
        return keys.containsAll(other.keys) && leases.containsAll(other.leases);
    }
}
