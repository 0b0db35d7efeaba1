package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.lock.LockResponse;
import dev.quoin.protocol.lock.UnlockRequest;
import dev.quoin.protocol.lock.UnlockResponse;
import dev.quoin.protocol.method.EtcdMethods;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Acquires and releases a contended lock. */
final class LockHolder {
    private static final ByteString NAME = ByteString.copyFromUtf8("lock");

    private final RequestSender attempts;
    private final AtomicInteger holders;

    /**
     * The lease for the current lock attempt. A lock request may succeed although its response is lost. Revoking the
     * lease releases the lock even in that case.
     */
    private long lease;

    /** @param holders the number of current lock holders, shared by all instances */
    LockHolder(RequestSender attempts, AtomicInteger holders) {
        this.attempts = attempts;
        this.holders = holders;
    }

    void step() {
        if (lease == 0) {
            lease = attempts.send(LeasedKey::grant).orElse(0L);
            if (lease != 0) {
                attempts.send(this::lock).ifPresent(this::hold);
            }
        } else if (attempts.send(member -> LeasedKey.revoke(member, lease)).isPresent()) {
            lease = 0;
        }
    }

    private void hold(ByteString key) {
        assertThat(holders.incrementAndGet()).as("holders of one lock").isEqualTo(1);
        holders.decrementAndGet();
        UnlockRequest request = UnlockRequest.newBuilder().setKey(key).build();
        Optional<UnlockResponse> unlocked =
                attempts.send(member -> member.api().call(EtcdMethods.LOCK_UNLOCK, request, UnlockResponse.class));
        unlocked.ifPresent(response -> assertThat(response.hasHeader()).isTrue());
    }

    private ByteString lock(MemberClient member) {
        LockRequest request =
                LockRequest.newBuilder().setName(NAME).setLease(lease).build();
        return member.api()
                .call(EtcdMethods.LOCK_LOCK, request, LockResponse.class)
                .getKey();
    }
}
