package dev.quoin.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.kubernetes.KubernetesClient;
import dev.quoin.tests.harness.kubernetes.KubernetesControlPlane;
import dev.quoin.tests.harness.kubernetes.KubernetesPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Creates objects through a real kube-apiserver, and checks that the console shows what the Kubernetes API returns.
 * {@code -Dquoin.page.write=true} updates the README's screenshot.
 */
@ExtendWith(Fixtures.class)
class KubernetesObjectsIT {
    private static final Path OBJECTS = Path.of("src/test/resources/kubernetes-objects.yaml");
    private static final String YAML = "application/yaml";

    @TempDir
    Path directory;

    @Test
    void showsObjectsAsTheKubernetesApiDoes() throws Exception {
        Optional<KubernetesPrograms> programs = KubernetesPrograms.find();
        assumeTrue(programs.isPresent(), "kube-apiserver is not on the PATH");
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("node"))
                .flag("--console", "true");
        try (Node node = spec.start();
                KubernetesControlPlane plane = new KubernetesControlPlane(programs.get(), directory);
                BrowserSession session = new BrowserSession(
                        node.ports().clientUrl(), new Browser.NewContextOptions().setViewportSize(1280, 900))) {
            // No controller creates the service account that this admission plugin requires for a pod.
            KubernetesClient client = plane.startApiserver(
                            List.of(node.ports().clientUrl()), "--disable-admission-plugins=ServiceAccount")
                    .client();
            Map<String, Map<?, ?>> objects = new LinkedHashMap<>();
            for (String document : Files.readString(OBJECTS).split("---\n")) {
                String[] header = document.lines().findFirst().orElseThrow().split(" ");
                objects.put(header[2], parse(client.send("POST", header[1], YAML, YAML, document)));
            }
            objects.forEach((key, expected) -> {
                // The resource version is not part of the stored object. The API server derives it from the key's
                // revision.
                ((Map<?, ?>) expected.get("metadata")).remove("resourceVersion");
                String shown = show(session, key, expected.get("kind").toString());
                Assertions.assertThat(parse(shown))
                        .as(key)
                        .usingRecursiveComparison()
                        .isEqualTo(expected);
            });
        }
    }

    /** Opens a key and returns the object with all its fields. */
    private static String show(BrowserSession session, String key, String kind) {
        Page page = session.openKey(key).page();
        Locator value = page.locator("pre.value");
        assertThat(value).containsText("kind: " + kind);
        assertThat(page.locator("[role=treeitem][aria-selected=true]")).isInViewport();
        if (kind.equals("Pod") && Boolean.getBoolean("quoin.page.write")) {
            page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("../../docs/console.png")));
        }
        if (kind.equals("Secret")) {
            Assertions.assertThat(page.content()).contains("password: (hidden)").doesNotContain("hunter", "aHVudGVy");
            session.button("Show secret values").click();
        }
        page.getByLabel("With managed fields").check();
        assertThat(value).containsText("managedFields:");
        return value.textContent() + "\n";
    }

    private static Map<?, ?> parse(String yaml) {
        return (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(yaml);
    }
}
