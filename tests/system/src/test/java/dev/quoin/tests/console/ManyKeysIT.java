package dev.quoin.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Browses a large key tree, whose size is set by {@code -Dquoin.console.keys}. Prints how long the tree takes to
 * appear, and the member's memory and CPU use. With {@code -Dquoin.console.minutes}, also prints the CPU use while a
 * page stays open.
 */
@ExtendWith(Fixtures.class)
class ManyKeysIT {
    private static final int KEYS = Integer.getInteger("quoin.console.keys", 20_000);
    private static final int MINUTES = Integer.getInteger("quoin.console.minutes", 0);
    private static final int BATCH = 100;
    private static final int FOLDER = 10_000;

    @TempDir
    Path directory;

    @Test
    void loadsTreeInPages() throws IOException {
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("node"))
                .flag("--console", "true");
        try (Node node = spec.launch()) {
            node.awaitReady();
            fill(node);
            say(node, "filled with " + KEYS + " keys");
            try (BrowserSession session = new BrowserSession(node.ports().clientUrl())) {
                long begin = System.nanoTime();
                session.open("keys");
                session.item("/folder-000/").waitFor();
                say(node, "the tree was seen after " + (System.nanoTime() - begin) / 1_000_000 + " ms");
                session.item("/folder-000/").click();
                session.item("key-00000").scrollIntoViewIfNeeded();
                assertThat(session.item("key-00150")).hasCount(0);
                session.item("Show more").first().click();
                session.item("key-00150").click();
                assertThat(session.page().locator("pre.value")).hasText("value 150");
                say(node, "browsed");
                session.open("cluster");
                session.awaitText("The member is reachable.");
                stayOpen(session, node);
            }
        }
    }

    private static void stayOpen(BrowserSession session, Node node) throws IOException {
        for (int i = 0; i < MINUTES; i++) {
            session.page().waitForTimeout((double) Duration.ofMinutes(1).toMillis());
            say(node, "the cluster's page is open for another minute");
        }
    }

    private static void fill(Node node) {
        try (ApiClient client = node.client()) {
            for (int i = 0; i < KEYS; i += BATCH) {
                TxnRequest.Builder batch = TxnRequest.newBuilder();
                for (int j = i; j < i + BATCH; j++) {
                    batch.addSuccess(RequestOp.newBuilder()
                            .setRequestPut(PutRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8(
                                            "/folder-%03d/key-%05d".formatted(j / FOLDER, j % FOLDER)))
                                    .setValue(ByteString.copyFromUtf8("value " + j))));
                }
                client.call(EtcdMethods.KV_TXN, batch.build(), TxnResponse.class);
            }
        }
    }

    /** Prints an event with the member's resident memory and total CPU time. */
    private static void say(Node node, String event) throws IOException {
        Path process = Path.of("/proc", Long.toString(node.pid()));
        String memory = Files.exists(process)
                ? Files.readAllLines(process.resolve("status")).stream()
                        .filter(line -> line.startsWith("VmRSS"))
                        .findFirst()
                        .orElse("")
                : "";
        Duration cpu = ProcessHandle.of(node.pid())
                .flatMap(handle -> handle.info().totalCpuDuration())
                .orElse(Duration.ZERO);
        System.out.printf("%s; %s; CPU %d ms%n", event, memory.replaceAll("\\s+", " "), cpu.toMillis());
    }
}
