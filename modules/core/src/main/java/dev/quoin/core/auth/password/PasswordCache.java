package dev.quoin.core.auth.password;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Remembers for 60 s that a password has matched a hash. It keeps only an HMAC of both, with a random key that never
 * leaves the process. A new password has a new hash, so no entry needs to be invalidated. Thread-safe.
 *
 * <p>A lookup that skips the login queue tests a guess for free. After a wrong guess, the entry therefore serves no
 * such lookup until bcrypt has run for that hash. Otherwise a client could guess at the speed of the HMAC, by ignoring
 * the logins that wait.
 */
final class PasswordCache {
    static final int MAX_ENTRIES = 4096;

    private static final long TTL_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final String ALGORITHM = "HmacSHA256";

    private final byte[] key = new byte[32];
    private final Clock clock;
    private final Agent sweeper;

    /** The entries by hash, oldest first. */
    @GuardedBy("this")
    private final SequencedMap<ByteString, Entry> entries = new LinkedHashMap<>();

    @GuardedBy("this")
    private boolean isSweepScheduled;

    private static final class Entry {
        final byte[] mac;
        final long expiresAt;
        boolean hasUnpaidGuess;

        Entry(byte[] mac, long expiresAt) {
            this.mac = mac;
            this.expiresAt = expiresAt;
        }
    }

    PasswordCache(RandomGenerator random, Clock clock, Agent sweeper) {
        random.nextBytes(key);
        this.clock = clock;
        this.sweeper = sweeper;
    }

    byte[] mac(byte[] hash, String password) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            mac.update(hash);
            return mac.doFinal(password.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + ALGORITHM, e);
        }
    }

    /** Looks up a password for a caller that runs bcrypt after a miss. */
    synchronized boolean contains(byte[] hash, byte[] mac) {
        removeExpired();
        Entry entry = entries.get(ByteString.copyFrom(hash));
        return entry != null && MessageDigest.isEqual(entry.mac, mac);
    }

    /** Looks up a password for a caller that may never run bcrypt after a miss. */
    synchronized boolean tryGuess(byte[] hash, String password) {
        removeExpired();
        Entry entry = entries.get(ByteString.copyFrom(hash));
        if (entry == null || entry.hasUnpaidGuess) {
            return false;
        }
        entry.hasUnpaidGuess = !MessageDigest.isEqual(entry.mac, mac(hash, password));
        return !entry.hasUnpaidGuess;
    }

    /** Records the result of a bcrypt run. */
    synchronized void checked(byte[] hash, byte[] mac, boolean matches) {
        ByteString id = ByteString.copyFrom(hash);
        if (matches) {
            entries.putLast(id, new Entry(mac, clock.nanoTime() + TTL_NANOS));
            if (entries.size() > MAX_ENTRIES) {
                entries.pollFirstEntry();
            }
            scheduleSweep();
        } else {
            Optional.ofNullable(entries.get(id)).ifPresent(entry -> entry.hasUnpaidGuess = false);
        }
    }

    synchronized int size() {
        return entries.size();
    }

    private synchronized void removeExpired() {
        long now = clock.nanoTime();
        while (!entries.isEmpty() && now - entries.firstEntry().getValue().expiresAt >= 0) {
            entries.pollFirstEntry();
        }
    }

    /** Expired entries also leave an idle member, because a heap dump would allow fast guesses against them. */
    private synchronized void scheduleSweep() {
        if (!isSweepScheduled && !entries.isEmpty()) {
            isSweepScheduled = true;
            sweeper.schedule(entries.firstEntry().getValue().expiresAt - clock.nanoTime(), this::sweep);
        }
    }

    private synchronized void sweep() {
        isSweepScheduled = false;
        removeExpired();
        scheduleSweep();
    }
}
