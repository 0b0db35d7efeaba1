package dev.quoin.core.auth.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.quoin.protocol.auth.Permission;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/** Tests that the cost of a change to one user or role does not grow with the number of other users. */
class RulesMemoryTest {
    private static final int FEW = 20;
    private static final int MANY = 2000;

    private final AuthFixture auth = new AuthFixture();
    private int users;

    @Test
    void grantingPermissionDoesNotCopyRoleForEachUser() {
        auth.addRole("shared");
        for (int i = 0; i < 50; i++) {
            auth.grant("shared", Permission.Type.READWRITE, "key" + i, "");
        }
        addUsers(FEW);
        long few = allocatedBytes(() -> auth.grant("shared", Permission.Type.READ, "a", ""));
        addUsers(MANY);
        long many = allocatedBytes(() -> auth.grant("shared", Permission.Type.READ, "b", ""));
        assertThat(many).isLessThan(3 * few);
    }

    @Test
    void addingUserDoesNotCopyAllUsers() {
        auth.addRole("shared");
        addUsers(FEW);
        long few = allocatedBytes(() -> addUsers(FEW));
        addUsers(MANY);
        long many = allocatedBytes(() -> addUsers(FEW));
        assertThat(many).isLessThan(3 * few);
    }

    private void addUsers(int count) {
        for (int i = 0; i < count; i++) {
            String name = "user" + users++;
            assertThat(auth.addUser(name)).isNull();
            assertThat(auth.grantRole(name, "shared")).isNull();
        }
    }

    private static long allocatedBytes(Runnable change) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        change.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
