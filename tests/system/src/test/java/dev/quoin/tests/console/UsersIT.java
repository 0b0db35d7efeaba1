package dev.quoin.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests logging in. Also tests that users see only the keys and actions for which they have permission. */
@ExtendWith(Fixtures.class)
class UsersIT {
    @TempDir
    static Path directory;

    private static Cluster cluster;
    private BrowserSession session;

    @BeforeAll
    static void start() {
        cluster = Cluster.start(directory);
        cluster.put("/app/greeting", "hello");
        cluster.put("/secret/plan", "unseen");
        user("root", "r");
        user("alice", "a");
        cluster.call(
                EtcdMethods.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName("reader").build());
        cluster.call(
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("reader")
                        .setPerm(Permission.newBuilder()
                                .setPermType(Permission.Type.READ)
                                .setKey(ByteString.copyFromUtf8("/app/"))
                                .setRangeEnd(ByteString.copyFromUtf8("/app0")))
                        .build());
        grant("alice", "reader");
        grant("root", "root");
        cluster.call(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
    }

    private static void user(String name, String password) {
        cluster.call(
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setPassword(password)
                        .build());
    }

    private static void grant(String user, String role) {
        cluster.call(
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user)
                        .setRole(role)
                        .build());
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void open() {
        session = new BrowserSession(cluster.url(0)).open("cluster");
    }

    @AfterEach
    void close() {
        if (session != null) {
            session.close();
        }
    }

    @Test
    void rootSeesEverything() {
        session.logIn("root", "r");
        session.awaitText("All 3 members are reachable.");
        session.awaitText("Maintenance");
        session.go("Users");
        session.awaitText("read /app/*");
        session.page().reload();
        session.awaitText("read /app/*");
        session.button("Log out").click();
        session.awaitText("Password");
    }

    @Test
    void rejectsWrongPassword() {
        session.logIn("alice", "wrong");
        session.awaitText("authentication failed");
    }

    @Test
    void hidesForbiddenKeysAndActions() {
        session.logIn("alice", "a");
        session.awaitText("All 3 members are reachable.");
        assertThat(session.link("Users")).hasCount(0);
        assertThat(session.page().getByText("Maintenance")).hasCount(0);
        assertThat(session.page().getByText("Make leader")).hasCount(0);
        session.go("Keys");
        session.item("greeting").click();
        assertThat(session.page().locator("pre.value")).hasText("hello");
        assertThat(session.button("Edit")).hasCount(0);
        assertThat(session.item("/secret/")).hasCount(0);
        session.open("keys/key/L3NlY3JldC9wbGFu");
        session.awaitText("permission denied");
    }

    @Test
    void showsLoginAfterTokenExpires() {
        session.logIn("alice", "a");
        session.awaitText("All 3 members are reachable.");
        session.page().evaluate("""
                () => sessionStorage.setItem("quoin-session", JSON.stringify({name: "alice", token: "ended.1"}))""");
        session.page().reload();
        session.logIn("alice", "a");
        session.awaitText("All 3 members are reachable.");
    }

    /** An external user's token belongs to another account than the login name, or comes without a name. */
    @Test
    void acceptsValidTokenWithoutReadableAccount() {
        checkUnderOtherNames("alice", "a", 0);
    }

    @Test
    void recognizesAdministratorWithoutReadableAccount() {
        checkUnderOtherNames("root", "r", 1);
    }

    private void checkUnderOtherNames(String user, String password, int usersLinks) {
        session.logIn(user, password);
        session.awaitText("All 3 members are reachable.");
        for (String name : new String[] {"bob", ""}) {
            session.page().evaluate("""
                    name => sessionStorage.setItem("quoin-session",
                        JSON.stringify({...JSON.parse(sessionStorage.getItem("quoin-session")), name}))""", name);
            session.page().reload();
            session.awaitText("All 3 members are reachable.");
            assertThat(session.link("Users")).hasCount(usersLinks);
        }
    }
}
