package dev.quoin.core.auth.password;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.host.SimHost;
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
        assertThat(passwords.matches(hashes.getFirst(), "secret")).isTrue();
        assertThat(passwords.matches(hashes.getFirst(), "guess")).isFalse();
        assertThat(passwords.matches(null, "secret")).isFalse();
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
