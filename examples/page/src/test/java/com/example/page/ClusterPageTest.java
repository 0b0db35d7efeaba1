package com.example.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.PagesProvider;
import dev.quoin.embedded.QuoinServer;
import dev.quoin.testkit.transport.PagesConformance;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

/** Runs the conformance kit, and fetches the page from a running node. */
class ClusterPageTest extends PagesConformance {
    @Override
    protected PagesProvider provider() {
        return new ClusterPage();
    }

    @Override
    protected String path() {
        return "/cluster";
    }

    @Test
    void nodeServesPage() throws Exception {
        try (QuoinServer node = QuoinServer.builder()
                        .flags("--transport=grpc,http,cluster-page", "--cluster-page-title=a <b> cluster")
                        .start();
                HttpClient browser = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = browser.send(
                    HttpRequest.newBuilder(node.clientUrl().resolve("/cluster")).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.body()).contains("<h1>a &lt;b> cluster</h1>");
        }
    }
}
