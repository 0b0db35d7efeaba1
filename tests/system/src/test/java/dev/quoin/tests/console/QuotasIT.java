package dev.quoin.tests.console;

import com.google.protobuf.ByteString;
import com.microsoft.playwright.Page;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Checks the prefix quotas on the cluster page, and saves a screenshot of them to {@code target/pictures}. */
@ExtendWith(Fixtures.class)
class QuotasIT {
    @TempDir
    Path directory;

    @Test
    void showsTheUsageOfABinaryPrefix() {
        ByteString prefix = ByteString.copyFromUtf8("/<b>").concat(ByteString.copyFrom(new byte[] {(byte) 0xff}));
        try (Node node = NodeSpec.of(ServerProgram.underTest(), directory.resolve("member"))
                        .flag("--console", "true")
                        .start();
                ApiClient client = node.client()) {
            QuotaRule rule = QuotaRule.newBuilder()
                    .setPrefix(prefix)
                    .setMaxBytes(1 << 20)
                    .setMaxKeys(1)
                    .build();
            client.call(EtcdMethods.QUOTAS_SET, rule, PutResponse.class);
            client.call(
                    EtcdMethods.KV_PUT, PutRequest.newBuilder().setKey(prefix).build(), PutResponse.class);
            try (BrowserSession session = new BrowserSession(node.ports().clientUrl()).open("cluster")) {
                session.awaitText("/<b>\\xff");
                session.awaitText("of 1 MiB");
                session.page()
                        .screenshot(new Page.ScreenshotOptions()
                                .setFullPage(true)
                                .setPath(Path.of("target/pictures/quotas.png")));
            }
        }
    }
}
