package dev.quoin.tests.compat.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs quoinctl in a terminal against a three-member cluster, and compares the output with the captures in
 * docs/quoinctl.md.
 */
class CapturesIT {
    private static final int COLUMNS = 118;
    private static final int ROWS = 24;

    @TempDir
    private static Path folder;

    private static final List<Node> MEMBERS = new ArrayList<>();
    private static String tool;
    private static String endpoints;

    @BeforeAll
    static void startThree() {
        assumeTrue(TerminalSession.isPossible(), "no script(1) to make a terminal");
        ServerProgram program = ServerProgram.underTest();
        tool = program.executable().resolveSibling("quoinctl").toString();
        MEMBERS.addAll(ProcessCluster.of(folder, 3).launch().nodes());
        MEMBERS.forEach(Node::awaitReady);
        endpoints = "--endpoints="
                + MEMBERS.stream().map(Node::ports).map(Ports::clientEndpoint).collect(Collectors.joining(","));
    }

    @AfterAll
    static void end() {
        MEMBERS.forEach(Node::close);
    }

    private static TerminalSession quoinctl(String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of(tool, endpoints));
        all.addAll(List.of(words));
        return TerminalSession.start(COLUMNS, ROWS, all);
    }

    private static String run(String... words) throws IOException, InterruptedException {
        try (TerminalSession terminal = quoinctl(words)) {
            assertThat(terminal.exitCode()).as(terminal.text()).isZero();
            return terminal.text();
        }
    }

    @Test
    void lsAndDiffMatchDocumentedOutput() throws Exception {
        for (String key :
                List.of("pods/default/web", "pods/kube-system/dns", "pods/kube-system/proxy", "configmaps/x")) {
            run("put", "/registry/" + key, "v1");
        }
        String before = run("get", "/registry/pods/default/web", "-w", "fields");
        String revision = before.replaceAll("(?s).*\"Revision\" : ([0-9]+).*", "$1");
        run("put", "/registry/pods/default/web", "v2");
        run("put", "/registry/pods/default/api", "v1");
        run("del", "/registry/configmaps/x");
        new Capture("ls").check("quoinctl ls /registry/", run("ls", "/registry/"));
        new Capture("diff")
                .check(
                        "quoinctl diff /registry/ " + revision + " --values",
                        run("diff", "/registry/", revision, "--values"));
    }

    @Test
    void topRunsUntilUserTypesQ() throws Exception {
        AtomicBoolean writing = new AtomicBoolean(true);
        Thread writer = Thread.ofPlatform().start(() -> write(writing::get));
        try (TerminalSession terminal = quoinctl("top", "--interval=1s", "--prefixes")) {
            String screen = terminal.await(
                    "members and changes", text -> text.contains("members 3 of 3") && text.contains("/app/"));
            // The rows of the cost table vary between runs.
            new Capture("top")
                    .check(
                            "quoinctl top",
                            screen.substring(0, screen.indexOf("costs from")).strip());
            terminal.type("q");
            assertThat(terminal.exitCode()).isZero();
        } finally {
            writing.set(false);
            writer.join();
        }
    }

    /**
     * The previous screen content is hidden while the command runs. Afterwards, the content is restored and the prompt
     * appears below it.
     */
    @Test
    void topRestoresScreenOnExit() throws Exception {
        String top = "seq 100 112; '" + tool + "' " + endpoints + " top --interval=1s; echo the end";
        try (TerminalSession terminal = TerminalSession.start(COLUMNS, ROWS, List.of("/bin/sh", "-c", top))) {
            terminal.await(
                    "the members and nothing else",
                    text -> text.startsWith("members 3 of 3") && text.lines().count() == 7);
            terminal.type("q");
            String after = terminal.await("the end", text -> text.endsWith("the end"));
            assertThat(after).startsWith("100\n101\n").endsWith("112\nthe end").doesNotContain("members");
        }
    }

    @Test
    void txnAndWatchAcceptInteractiveInput() throws Exception {
        run("put", "typed", "1");
        try (TerminalSession terminal = quoinctl("txn", "--interactive")) {
            terminal.await("a question", text -> text.contains("compares:"));
            terminal.type("value(\"typed\") = \"1\"\r\r");
            terminal.await("the next question", text -> text.contains("success requests"));
            terminal.type("put typed 2\r\r");
            terminal.await("the last question", text -> text.contains("failure requests"));
            terminal.type("\r");
            assertThat(terminal.exitCode()).as(terminal.text()).isZero();
            assertThat(terminal.text()).contains("SUCCESS").endsWith("OK");
        }
        try (TerminalSession terminal = quoinctl("watch", "--interactive")) {
            terminal.type("watch typed --rev=1\r");
            terminal.await("the past", text -> text.endsWith("typed\n1\nPUT\ntyped\n2"));
            run("del", "typed");
            terminal.await("what happens", text -> text.contains("DELETE\ntyped"));
        }
    }

    /** The command must finish after one line, without waiting for the end of input. */
    @Test
    void readsPasswordFromSingleLine() throws Exception {
        try (TerminalSession terminal = quoinctl("user", "add", "typist", "--interactive=false")) {
            terminal.type("secret\r");
            assertThat(terminal.exitCode()).as(terminal.text()).isZero();
            assertThat(terminal.text()).endsWith("User typist created");
        }
    }

    private static void write(BooleanSupplier goOn) {
        try (ApiClient client = MEMBERS.getFirst().client()) {
            for (int i = 0; goOn.getAsBoolean(); i++) {
                PutRequest put = PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("/app/" + i % 100))
                        .setValue(ByteString.copyFromUtf8("v" + i))
                        .build();
                client.call(EtcdMethods.KV_PUT, put, PutResponse.class);
            }
        }
    }
}
