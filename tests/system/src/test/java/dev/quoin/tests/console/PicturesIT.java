package dev.quoin.tests.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Saves screenshots of every page to {@code target/pictures}, in light and dark mode and at two widths, and checks that
 * no page overflows its window.
 */
@ExtendWith(Fixtures.class)
class PicturesIT {
    private static final Path PICTURES = Path.of("target/pictures");
    private static final Map<String, int[]> SIZES =
            Map.of("wide", new int[] {1280, 900}, "narrow", new int[] {360, 740});

    @Test
    void everyPageFitsItsWindow() throws IOException {
        Cluster cluster = Fixtures.cluster(Access.OPEN);
        fill(cluster);
        for (ColorScheme scheme : new ColorScheme[] {ColorScheme.LIGHT, ColorScheme.DARK}) {
            SIZES.forEach((size, pixels) -> {
                Browser.NewContextOptions options =
                        new Browser.NewContextOptions().setColorScheme(scheme).setViewportSize(pixels[0], pixels[1]);
                try (BrowserSession session = new BrowserSession(cluster.url(0), options)) {
                    pages().forEach((name, seen) -> {
                        session.open(name);
                        session.awaitText(seen);
                        take(session.page(), name, scheme, size);
                    });
                }
            });
        }
    }

    /** Returns each route with a text that appears once the page has loaded. */
    private static Map<String, String> pages() {
        Map<String, String> pages = new LinkedHashMap<>();
        pages.put("cluster", "highest peaks");
        pages.put("keys", "/registry/");
        pages.put("keys/key/" + BrowserSession.encode("/registry/pods/default/web"), "kind: Pod");
        pages.put("keys/folder/" + BrowserSession.encode("/services/"), "20 keys");
        pages.put("leases", "Granted TTL");
        pages.put("locks", "/locks/report");
        pages.put("watches", "No watches on this member.");
        pages.put("users", "every client has full access");
        return pages;
    }

    private static void take(Page page, String name, ColorScheme scheme, String size) {
        String file = name.replaceAll("/[^/]*$", "").replace('/', '-') + "-" + scheme + "-" + size + ".png";
        page.screenshot(new Page.ScreenshotOptions()
                .setPath(PICTURES.resolve(file.toLowerCase(Locale.ROOT)))
                .setFullPage(true));
        assertThat(page.evaluate("() => document.documentElement.scrollWidth - document.documentElement.clientWidth"))
                .as("how much wider %s is than its window", file)
                .isEqualTo(0);
        assertThat(page.locator("header nav").evaluate("nav => nav.scrollWidth - nav.clientWidth"))
                .as("how much of the navigation is hidden in %s", file)
                .isEqualTo(0);
        assertThat(page.evaluate("""
                () => [...document.querySelectorAll(".wide .key")]
                    .filter((key) => key.textContent.length > 0 && key.closest("th, td").clientWidth < 150)
                    .map((key) => key.textContent).join()"""))
                .as("the keys in too narrow columns in %s", file)
                .isEqualTo("");
    }

    private static void fill(Cluster cluster) {
        for (int i = 0; i < 20; i++) {
            cluster.put("/services/settings/" + i, "{\"limit\": " + i + "}");
            cluster.put("/registry/pods/default/web-" + i, KubernetesObjects.pod("web-" + i));
        }
        cluster.put("/registry/pods/default/web", KubernetesObjects.pod("web"));
        cluster.put("/registry/leases/kube-system/scheduler", KubernetesObjects.lease("scheduler", "node-1"));
        long lease = ((LeaseGrantResponse) cluster.call(
                        EtcdMethods.LEASE_GRANT,
                        LeaseGrantRequest.newBuilder().setTTL(3600).build()))
                .getID();
        cluster.call(
                EtcdMethods.LOCK_LOCK,
                LockRequest.newBuilder()
                        .setName(ByteString.copyFromUtf8("/locks/report"))
                        .setLease(lease)
                        .build());
    }
}
