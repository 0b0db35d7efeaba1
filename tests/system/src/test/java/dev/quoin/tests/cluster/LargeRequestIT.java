package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.ProcessMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests requests that touch more data than fits in the heap. They must succeed, be atomic, and cause no election.
 *
 * <p>By default, the test is short and uses the smallest memory budget. For a longer run, set the system properties
 * {@code quoin.large.memory} (empty for the member's default budget), {@code quoin.large.megabytes},
 * {@code quoin.large.keys} and {@code quoin.large.clusters} (such as {@code lmdb:1,lmdb:3}). The test prints the time
 * and the peak memory of each request.
 */
class LargeRequestIT {
    private static final String MEMORY = System.getProperty("quoin.large.memory", "192MiB");
    private static final int MEGABYTES = Integer.getInteger("quoin.large.megabytes", 80);
    private static final int LEASE_KEYS = Integer.getInteger("quoin.large.keys", 100_000);
    private static final String CLUSTERS = System.getProperty("quoin.large.clusters", "lmdb:1");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final int VALUE_BYTES = 10_000;
    private static final long LEASE = 7;
    private static final ByteString FROM = ByteString.copyFromUtf8("large/");
    private static final ByteString TO = ByteString.copyFromUtf8("large0");
    private static final DeleteRangeRequest DELETE =
            DeleteRangeRequest.newBuilder().setKey(FROM).setRangeEnd(TO).build();

    @TempDir
    Path directory;

    static Stream<Arguments> clusters() {
        return Stream.of(CLUSTERS.split(",", -1))
                .map(cluster -> cluster.split(":", -1))
                .map(parts -> Arguments.of(parts[0], Integer.parseInt(parts[1])));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void deletesARangeLargerThanTheHeap(String backend, int size) {
        try (Members members = start(backend, size)) {
            int keys = MEGABYTES * (1_000_000 / VALUE_BYTES);
            fill(members, keys, VALUE_BYTES, 0);
            run(members, backend + ", delete " + MEGABYTES + " MB", keys, EtcdMethods.KV_DELETE_RANGE, DELETE);
        }
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void revokesALeaseWithManyKeys(String backend, int size) {
        try (Members members = start(backend, size)) {
            try (MemberClient client = members.leader().client()) {
                LeaseGrantRequest grant =
                        LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(3600).build();
                client.api().call(EtcdMethods.LEASE_GRANT, grant, LeaseGrantResponse.class);
            }
            fill(members, LEASE_KEYS, 16, LEASE);
            LeaseRevokeRequest revoke =
                    LeaseRevokeRequest.newBuilder().setID(LEASE).build();
            run(members, backend + ", revoke " + LEASE_KEYS + " keys", LEASE_KEYS, EtcdMethods.LEASE_REVOKE, revoke);
        }
    }

    @Test
    void largeResponseFailsOnlyForItsClient() {
        // The last put waits for all the others, so it needs a long request timeout. The request timeout is derived
        // from the election timeout, so raise the election timeout.
        try (Members members = founders("rocksdb", 1)
                        .each(spec -> spec.flag("--election-timeout", "30000"))
                        .start();
                MemberClient client = members.leader().client(TIMEOUT)) {
            int keys = 80;
            fill(members, keys, 1_000_000, 0);
            List<CompletableFuture<Message>> smallPuts = new ArrayList<>();
            for (int i = 0; i < keys; i++) {
                PutRequest put = PutRequest.newBuilder()
                        .setKey(key(i))
                        .setIgnoreValue(true)
                        .build();
                smallPuts.add(client.api().callAsync(EtcdMethods.KV_PUT, put));
            }
            smallPuts.forEach(CompletableFuture::join);

            TxnRequest putAndList = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder()
                            .setRequestRange(
                                    RangeRequest.newBuilder().setKey(FROM).setRangeEnd(TO)))
                    .addSuccess(RequestOp.newBuilder()
                            .setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("after"))))
                    .build();
            assertThatThrownBy(() -> client.api().call(EtcdMethods.KV_TXN, putAndList, TxnResponse.class))
                    .hasMessageStartingWith("RESOURCE_EXHAUSTED: etcdserver: the request was applied (revision "
                            + (2 + 2 * keys) + ")");
            assertThat(client.count("after", false)).isEqualTo(1);

            DeleteRangeRequest withValues = DELETE.toBuilder().setPrevKv(true).build();
            assertThatThrownBy(
                            () -> client.api().call(EtcdMethods.KV_DELETE_RANGE, withValues, DeleteRangeResponse.class))
                    .hasMessageStartingWith("RESOURCE_EXHAUSTED: etcdserver: the request was applied");
            assertThat(client.count("large/", false)).isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void killDuringADeletionLeavesAllKeysOrNone(String backend, int size) {
        try (Members members = start(backend, size)) {
            int keys = MEGABYTES * (1_000_000 / VALUE_BYTES);
            long filled = fill(members, keys, VALUE_BYTES, 0);
            Member victim = members.leader();
            try (MemberClient client = victim.client(TIMEOUT)) {
                long written = writtenBytes(victim);
                CompletableFuture<Message> deletion = client.api().callAsync(EtcdMethods.KV_DELETE_RANGE, DELETE);
                Eventually.until("a part of the deletion on disk", TIMEOUT, () -> {
                    assertThat(client.count("large/", true)).isIn((long) keys, 0L);
                    return deletion.isDone() || writtenBytes(victim) - written > MEGABYTES * 400_000L;
                });
                victim.kill();
            }
            victim.launch();
            victim.awaitReady(TIMEOUT);
            try (MemberClient client = victim.client(TIMEOUT)) {
                Eventually.until("the deletion is applied again", TIMEOUT, () -> {
                    long count = client.count("large/", true);
                    assertThat(count).isIn((long) keys, 0L);
                    return count == 0;
                });
                assertThat(client.revision()).isEqualTo(filled + 1);
            }
            requireEqualHashes(members, filled + 1);
            System.out.printf(
                    "%s, %d member(s): killed during the deletion, %d rollback(s)%n",
                    backend, size, victim.timesLogged("rolling back a partly applied revision"));
        }
    }

    /** Returns how many bytes a member has written to files and sockets. */
    private static long writtenBytes(Member member) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + member.node().pid() + "/io"))) {
            return lines.filter(line -> line.startsWith("wchar:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Members start(String backend, int size) {
        return founders(backend, size).start();
    }

    private Members founders(String backend, int size) {
        return Members.initialMembers(directory, size).each(spec -> {
            spec.withBothCompilers().flag("--backend", backend);
            if (!MEMORY.isEmpty()) {
                spec.flag("--memory", MEMORY);
            }
        });
    }

    /** Sends a request that deletes all keys, while a client watches them with their previous values. */
    private static void run(Members members, String label, int keys, EtcdMethods method, Message request) {
        Member leader = members.leader();
        long term = members.term();
        long revision = leader.revision() + 1;
        List<ProcessMemory> memory = members.all().stream()
                .map(member -> new ProcessMemory(member.node()))
                .toList();
        LongAccumulator peakMib = new LongAccumulator(Math::max, 0);
        Runnable sample = () -> memory.forEach(process -> peakMib.accumulate(process.anonymousMib()));
        try (MemberClient client = leader.client(TIMEOUT);
                ApiStream watch = client.api().open(EtcdMethods.WATCH)) {
            // In a large run, ask for fragmented watch responses. A single response with all events would not fit in
            // the test's own heap.
            WatchCreateRequest.Builder create = WatchCreateRequest.newBuilder()
                    .setKey(FROM)
                    .setRangeEnd(TO)
                    .setPrevKv(true)
                    .setFragment(MEGABYTES > 200 || keys > 200_000);
            watch.send(WatchRequest.newBuilder().setCreateRequest(create).build());
            assertThat(watch.next(WatchResponse.class).getCreated()).isTrue();

            long began = System.nanoTime();
            CompletableFuture<Message> done = client.api().callAsync(method, request);
            Eventually.until("the response", TIMEOUT, () -> {
                sample.run();
                return done.isDone();
            });
            done.join();
            long applied = System.nanoTime();
            int events = 0;
            WatchResponse response;
            do {
                response = watch.next(WatchResponse.class);
                sample.run();
                for (var event : response.getEventsList()) {
                    assertThat(event.getKv().getModRevision()).isEqualTo(revision);
                    assertThat(event.getPrevKv().getKey()).isEqualTo(key(events++));
                }
            } while (response.getFragment());
            assertThat(events).isEqualTo(keys);
            long watched = System.nanoTime();
            assertThat(client.count("large/", false)).isZero();
            requireEqualHashes(members, revision);
            System.out.printf(
                    "%s, %d member(s): applied in %.1f s, watched in %.1f s more, at most %d MiB without mapped files%n",
                    label, members.all().size(), (applied - began) / 1e9, (watched - applied) / 1e9, peakMib.get());
        }
        assertThat(members.all()).allMatch(member -> member.node().isAlive());
        assertThat(members.term()).as(() -> "the term; " + electionLog(members)).isEqualTo(term);
    }

    private static String electionLog(Members members) {
        return members.all().stream()
                .flatMap(member -> member.node().log().soFar().stream().map(line -> member.name() + " " + line))
                .filter(line -> line.matches(".*(election|leader|stalled|heartbeat).*"))
                .collect(Collectors.joining("\n"));
    }

    private static void requireEqualHashes(Members members, long revision) {
        List<Integer> hashes = new ArrayList<>();
        for (Member member : members.all()) {
            Eventually.until(member + " at revision " + revision, TIMEOUT, () -> member.revision() >= revision);
            try (MemberClient client = member.client(TIMEOUT)) {
                hashes.add(client.hash(revision).getHash());
            }
        }
        assertThat(hashes).containsOnly(hashes.getFirst());
    }

    /** Puts keys with incompressible values, and returns the revision that all members have reached. */
    private static long fill(Members members, int keys, int valueBytes, long lease) {
        Random random = new Random(1);
        byte[] value = new byte[valueBytes];
        int keysPerTxn = Math.clamp(500_000 / valueBytes, 1, 128);
        try (MemberClient client = members.leader().client(TIMEOUT)) {
            Deque<CompletableFuture<Message>> inFlight = new ArrayDeque<>();
            for (int next = 0; next < keys; ) {
                TxnRequest.Builder txn = TxnRequest.newBuilder();
                for (int end = Math.min(keys, next + keysPerTxn); next < end; next++) {
                    random.nextBytes(value);
                    txn.addSuccess(RequestOp.newBuilder()
                            .setRequestPut(PutRequest.newBuilder()
                                    .setKey(key(next))
                                    .setValue(ByteString.copyFrom(value))
                                    .setLease(lease)));
                }
                inFlight.add(client.api().callAsync(EtcdMethods.KV_TXN, txn.build()));
                // With the smallest memory budget, one connection may have 3 MiB of requests in transit.
                if (inFlight.size() >= Math.min(5, 2_000_000 / (keysPerTxn * valueBytes))) {
                    inFlight.remove().join();
                }
            }
            inFlight.forEach(CompletableFuture::join);
            long revision = client.revision();
            members.awaitRevision(revision);
            return revision;
        }
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("large/" + (100_000_000 + number));
    }
}
