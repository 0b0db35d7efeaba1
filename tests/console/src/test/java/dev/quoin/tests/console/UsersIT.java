package dev.quoin.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
import org.junit.jupiter.api.io.TempDir;

/** Tests logging in, and that users see only the keys and actions that they have permission for. */
class UsersIT {
    @TempDir
    static Path folder;

    private static Chromium chromium;
    private static Cluster cluster;
    private Visit visit;

    @BeforeAll
    static void start() {
        assumeTrue(Chromium.find().isPresent(), Chromium.MISSING);
        chromium = Chromium.start();
        cluster = Cluster.start(folder);
        cluster.put("/app/greeting", "hello");
        cluster.put("/secret/plan", "unseen");
        user("root", "r");
        user("alice", "a");
        cluster.ask(
                EtcdMethods.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName("reader").build());
        cluster.ask(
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
        cluster.ask(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
    }

    private static void user(String name, String password) {
        cluster.ask(
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setPassword(password)
                        .build());
    }

    private static void grant(String user, String role) {
        cluster.ask(
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user)
                        .setRole(role)
                        .build());
    }

    @AfterAll
    static void stop() {
        if (chromium != null) {
            chromium.close();
            cluster.close();
        }
    }

    @BeforeEach
    void open() {
        visit = new Visit(chromium, cluster.url(0)).open("cluster");
    }

    @AfterEach
    void close() {
        if (visit != null) {
            visit.close();
        }
    }

    @Test
    void rootSeesEverything() {
        visit.logIn("root", "r");
        visit.sees("All 3 members are reachable.");
        visit.sees("Maintenance");
        visit.go("Users");
        visit.sees("read /app/*");
        visit.page().reload();
        visit.sees("read /app/*");
        visit.button("Log out").click();
        visit.sees("Password");
    }

    @Test
    void rejectsWrongPassword() {
        visit.logIn("alice", "wrong");
        visit.sees("authentication failed");
    }

    @Test
    void hidesForbiddenKeysAndActions() {
        visit.logIn("alice", "a");
        visit.sees("All 3 members are reachable.");
        assertThat(visit.link("Users")).hasCount(0);
        assertThat(visit.page().getByText("Maintenance")).hasCount(0);
        assertThat(visit.page().getByText("Make leader")).hasCount(0);
        visit.go("Keys");
        visit.item("greeting").click();
        assertThat(visit.page().locator("pre.value")).hasText("hello");
        assertThat(visit.button("Edit")).hasCount(0);
        assertThat(visit.item("/secret/")).hasCount(0);
        visit.open("keys/key/L3NlY3JldC9wbGFu");
        visit.sees("permission denied");
    }

    @Test
    void showsLoginAfterTokenExpires() {
        visit.logIn("alice", "a");
        visit.sees("All 3 members are reachable.");
        visit.page().evaluate("""
                () => sessionStorage.setItem("quoin-session", JSON.stringify({name: "alice", token: "ended.1"}))""");
        visit.page().reload();
        visit.logIn("alice", "a");
        visit.sees("All 3 members are reachable.");
    }
}
