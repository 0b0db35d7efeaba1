package dev.quoin.core.auth.password;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.host.SimHost;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that passwords are hashed on dedicated threads with bounded queues. */
class PasswordsTest {
    private final SimHost host = SimHost.alone(1);
    private final Passwords passwords = new Passwords(host, host.random("salt"), new PasswordOptions(4, 2));

    @Test
    void hashesAndChecksOnDedicatedThreads() {
        List<byte[]> hashes = new ArrayList<>();
        assertThat(passwords.offer(() -> hashes.add(passwords.hash("secret")))).isTrue();
        assertThat(hashes).isEmpty();
        host.simulation().runUntilIdle();
        assertThat(passwords.matches(hashes.getFirst(), "secret", true)).isTrue();
        assertThat(passwords.matches(hashes.getFirst(), "guess", true)).isFalse();
        assertThat(passwords.matches(null, "secret", true)).isFalse();
    }

    @Test
    void remembersOnlyTheVerifiedPasswordOfAHashFor60Seconds() {
        byte[] hash = passwords.hash("secret");
        assertThat(passwords.isRemembered(hash, "secret")).isFalse();
        passwords.matches(hash, "secret", true);

        host.simulation().runFor(Duration.ofSeconds(59));
        assertThat(passwords.isRemembered(hash, "secret")).isTrue();
        assertThat(passwords.isRemembered(passwords.hash("new"), "secret")).isFalse();
        host.simulation().runFor(Duration.ofSeconds(2));
        assertThat(passwords.isRemembered(hash, "secret")).isFalse();
    }

    @Test
    void eachFastGuessCostsABcryptRun() {
        byte[] hash = passwords.hash("secret");
        passwords.matches(hash, "secret", true);

        assertThat(passwords.isRemembered(hash, "guess")).isFalse();
        assertThat(passwords.matches(hash, "secret", true)).isTrue();
        assertThat(passwords.isRemembered(hash, "secret")).isFalse();

        assertThat(passwords.matches(hash, "guess", true)).isFalse();
        assertThat(passwords.isRemembered(hash, "secret")).isTrue();
        assertThat(host.meters().value("quoin_auth_bcrypt_checks_total")).isEqualTo(2);
    }

    @Test
    void bypassesTheCacheOnRequest() {
        byte[] hash = passwords.hash("secret");
        passwords.matches(hash, "secret", true);

        assertThat(passwords.matches(hash, "secret", false)).isTrue();
        assertThat(host.meters().value("quoin_auth_bcrypt_checks_total")).isEqualTo(2);
    }

    @Test
    void cacheIsBoundedAndEmptiesWhileIdle() {
        PasswordCache cache =
                new PasswordCache(host.random("key"), host.clock(), host.startAgent("sweep", 1, () -> {}));
        for (int i = 0; i < 2 * PasswordCache.MAX_ENTRIES; i++) {
            cache.checked(ByteBuffer.allocate(4).putInt(i).array(), new byte[32], true);
        }
        assertThat(cache.size()).isEqualTo(PasswordCache.MAX_ENTRIES);

        host.simulation().runFor(Duration.ofSeconds(61));
        assertThat(cache.size()).isZero();
    }

    @Test
    void rejectsTasksWhenQueuesAreFull() {
        int accepted = 0;
        while (passwords.offer(() -> {})) {
            accepted++;
        }
        assertThat(accepted).isEqualTo(128);
        host.simulation().runUntilIdle();
        assertThat(passwords.offer(() -> {})).isTrue();
    }
}
