package dev.quoin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.Pages;
import dev.quoin.testkit.transport.TestApi;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests that the console's files exist, load only from the member, and have a security policy. */
class AppTest {
    private static final Pattern IMPORT = Pattern.compile("(?:from|import) ?\"([./][^\"\\s]*)\"");
    private static final Pattern LINK = Pattern.compile("(?:src|href)=\"([^\"#]+)\"");

    @Test
    void everyReferencedFileExists() throws InterruptedException {
        Set<String> seen = new LinkedHashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of("/console/"));
        try (Visitor visitor = new Visitor(new TestApi(), Pages.NONE)) {
            while (!open.isEmpty()) {
                String path = open.remove();
                if (seen.add(path)) {
                    assertThat(visitor.finds(path)).as(path).isTrue();
                    Page page = visitor.ask("GET", path, new byte[0]);
                    assertThat(page.status()).as(path).isEqualTo(200);
                    open.addAll(named(path, page));
                }
            }
        }
        assertThat(seen).contains("/console/library/lit-html.js", "/console/library/uPlot.esm.js");
        assertThat(seen).hasSizeGreaterThan(40);
    }

    @Test
    void servesKubernetesSchema() throws InterruptedException {
        try (Visitor visitor = new Visitor(new TestApi(), Pages.NONE)) {
            Page page = visitor.ask("GET", "/console/library/kubernetes.json", new byte[0]);
            assertThat(new String(page.body(), StandardCharsets.UTF_8))
                    .contains("\"core.v1.Pod\":", "\"apps.v1.Deployment\":", "\"coordination.v1.Lease\":")
                    .contains("\"2\":[\"containers\",\"core.v1.Container\",\"list\"]");
        }
    }

    private static List<String> named(String path, Page page) {
        boolean script = page.contentType().startsWith("text/javascript");
        if (!script && !page.contentType().startsWith("text/html")) {
            return List.of();
        }
        Matcher names = (script ? IMPORT : LINK).matcher(new String(page.body(), StandardCharsets.UTF_8));
        return names.results()
                .map(name -> URI.create(path).resolve(name.group(1)).toString())
                .toList();
    }

    @Test
    void setsContentSecurityPolicy() throws InterruptedException {
        try (Visitor visitor = new Visitor(new TestApi(), Pages.NONE)) {
            Page page = visitor.ask("GET", "/console/", new byte[0]);
            assertThat(page.headers().get("Content-Security-Policy"))
                    .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
                    .doesNotContain("unsafe");
            assertThat(new String(page.body(), StandardCharsets.UTF_8)).doesNotContain("<script>", "style=\"", "://");
            assertThat(visitor.finds("/console/../secret.html")).isFalse();
            assertThat(visitor.finds("/console/view/")).isFalse();
        }
    }
}
