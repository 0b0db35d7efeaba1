package dev.quoin.core.externalauth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.auth.Identity;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SessionsTest {
    @Test
    void loginsOfOneUserDoNotEvictAnother() {
        Sessions sessions = new Sessions(new SimHost(new Simulation(1), "member").clock(), Duration.ofMinutes(5));
        sessions.add(sessions.create("ann", new Identity("ldap:ann", Identity.TOKEN)));
        for (int i = 0; i < 20_000; i++) {
            sessions.add(sessions.create("bob" + i, new Identity("ldap:bob", Identity.TOKEN)));
        }
        assertThat(sessions.find(Texts.digest("ann"))).isNotNull();
        assertThat(sessions.find(Texts.digest("bob0"))).isNull();
        assertThat(sessions.find(Texts.digest("bob19999"))).isNotNull();
    }
}
