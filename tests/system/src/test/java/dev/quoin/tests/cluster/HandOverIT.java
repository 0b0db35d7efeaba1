package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the choice of a successor by a leader that stops. */
@Tag("gate")
class HandOverIT {
    @TempDir
    Path directory;

    @Test
    void stoppingLeaderHandsOverByPriority() {
        try (Members members = Members.start(directory, 3)) {
            Member leader = members.leader();
            List<Member> followers = members.others(leader);
            Member low = followers.getFirst();
            Member high = followers.getLast();
            // Without priorities, the member that has been connected longest is chosen.
            low.stop();
            low.spec().flag("--leader-priority", "0");
            low.start();
            high.stop();
            high.start();
            assertThat(members.leader()).isSameAs(leader);
            try (MemberClient client = leader.client()) {
                members.awaitRevision(client.put("key", "value"));
            }
            String successor = Long.toHexString(high.id());

            leader.stop();

            assertThat(leader.node().log().toEnd(Eventually.TIMEOUT))
                    .anyMatch(line -> line.contains("leadership transfer starting") && line.contains(successor));
        }
    }
}
