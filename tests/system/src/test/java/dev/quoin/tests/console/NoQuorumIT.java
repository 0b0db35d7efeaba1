package dev.quoin.tests.console;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Fixtures.class)
class NoQuorumIT {
    @Test
    void showsUnreachableMembersWhenOpenedWithoutQuorum() throws IOException {
        Cluster cluster = Fixtures.cluster(Access.OPEN);
        try (BrowserSession session = new BrowserSession(cluster.url(0))) {
            cluster.node(1).kill();
            cluster.node(2).kill();
            try {
                session.open("keys").awaitText("m1, m2 are unreachable. There is no leader");
            } finally {
                cluster.restart(1, 2);
            }
            session.item("All keys").waitFor();
        }
    }
}
