package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.tests.harness.kubernetes.ApiserverStorage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * A workload that creates, gets, lists, updates and deletes its own set of objects, as an apiserver does. It tracks the
 * revision of each object, so that it detects the loss of any acknowledged write.
 */
final class ApiserverWorkload {
    private static final int MAX_OBJECTS = 200;
    private static final int PAGE = 50;
    private static final String DELETED = "";

    private final RequestSender attempts;
    private final String prefix;
    private final Random random;
    private final TreeMap<String, Known> known = new TreeMap<>();

    /** Objects whose create request got no response. They may appear at any time. */
    private final Set<String> unconfirmed = new HashSet<>();

    private long number;

    /**
     * The last known state of an object.
     *
     * @param open the values written by requests that got no response
     */
    private record Known(long revision, String value, Set<String> open) {
        Known(long revision, String value) {
            this(revision, value, new HashSet<>());
        }
    }

    ApiserverWorkload(RequestSender attempts, String name, Random random) {
        this.attempts = attempts;
        this.prefix = "/registry/" + name + "/";
        this.random = random;
    }

    void step() {
        int dice = random.nextInt(100);
        if (known.isEmpty() || dice < 25 && known.size() < MAX_OBJECTS) {
            create();
        } else if (dice < 60) {
            update(any());
        } else if (dice < 70) {
            delete(any());
        } else if (dice < 98) {
            String name = any();
            attempts.send(member -> storage(member).get(name)).ifPresent(response -> seen(name, response.getKvsList()));
        } else {
            attempts.send(member -> storage(member).list(prefix, PAGE)).ifPresent(this::verify);
        }
    }

    /** Verifies that a member's objects match the acknowledged writes. */
    void verify(MemberClient member) {
        verify(storage(member).list(prefix, PAGE));
    }

    private static ApiserverStorage storage(MemberClient member) {
        return new ApiserverStorage(member.api());
    }

    private String any() {
        return known.keySet().stream()
                .skip(random.nextInt(known.size()))
                .findFirst()
                .orElseThrow();
    }

    private String value() {
        return number++ + "v".repeat(random.nextInt(2000));
    }

    private void create() {
        String name = prefix + number++;
        String value = value();
        Optional<TxnResponse> response = attempts.send(member -> storage(member).create(name, bytes(value), 0));
        if (response.isEmpty()) {
            unconfirmed.add(name);
        } else {
            assertThat(response.get().getSucceeded()).as("creation of " + name).isTrue();
            known.put(name, new Known(response.get().getHeader().getRevision(), value));
        }
    }

    private void update(String name) {
        Known before = known.get(name);
        String value = value();
        Optional<TxnResponse> response =
                attempts.send(member -> storage(member).update(name, before.revision, bytes(value)));
        if (changed(name, value, response)) {
            known.put(name, new Known(response.orElseThrow().getHeader().getRevision(), value));
        }
    }

    private void delete(String name) {
        long revision = known.get(name).revision;
        if (changed(name, DELETED, attempts.send(member -> storage(member).delete(name, revision)))) {
            known.remove(name);
        }
    }

    private boolean changed(String name, String value, Optional<TxnResponse> response) {
        if (response.isEmpty()) {
            known.get(name).open.add(value);
            return false;
        }
        if (!response.get().getSucceeded()) {
            seen(name, response.get().getResponses(0).getResponseRange().getKvsList());
        }
        return response.get().getSucceeded();
    }

    private void verify(List<KeyValue> all) {
        TreeMap<String, KeyValue> there = new TreeMap<>();
        all.forEach(kv -> there.put(kv.getKey().toStringUtf8(), kv));
        for (String name : List.copyOf(known.keySet())) {
            seen(name, Optional.ofNullable(there.remove(name)).stream().toList());
        }
        assertThat(unconfirmed).containsAll(there.keySet());
    }

    /**
     * Checks that an object has the value of its last acknowledged write, or the value of a write that got no response.
     */
    private void seen(String name, List<KeyValue> found) {
        Known before = known.get(name);
        String value = found.isEmpty() ? DELETED : found.getFirst().getValue().toStringUtf8();
        long revision = found.isEmpty() ? 0 : found.getFirst().getModRevision();
        if (revision == before.revision) {
            assertThat(value).as(name).isEqualTo(before.value);
            return;
        }
        assertThat(before.open)
                .as(name + " at revision " + revision + ", acknowledged at " + before.revision)
                .contains(value);
        if (found.isEmpty()) {
            known.remove(name);
        } else {
            known.put(name, new Known(revision, value));
        }
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
