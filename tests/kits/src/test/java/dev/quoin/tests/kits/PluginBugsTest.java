package dev.quoin.tests.kits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the conformance kits with faulty plugins. {@code -Dquoin.bugs} is {@code all}, or a pattern for bug names. */
class PluginBugsTest {
    private static final String SELECTION = System.getProperty(
            "quoin.bugs",
            "no-fsync|signed-cursor-bounds|content-not-synced|records-not-synced|blocks-on-first-use|static-token-map|https-in-clear-text|client-certificates-ignored");

    @TempDir
    Path directory;

    private static boolean isSelected(Object name) {
        return SELECTION.equals("all") || name.toString().matches(SELECTION);
    }

    static Stream<Bug> bugs() throws IOException {
        return Bug.all().stream().filter(PluginBugsTest::isSelected);
    }

    static Stream<Plugin> plugins() {
        return Stream.of(Plugin.values()).filter(PluginBugsTest::isSelected);
    }

    @Test
    void everyBugStillFitsItsPlugin() throws IOException {
        for (Bug bug : Bug.all()) {
            assertThat(bug.plant()).isNotEqualTo(bug.plugin().sources());
        }
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("bugs")
    @Tag("full")
    void kitNamesTheBrokenRule(Bug bug) throws Exception {
        String result = bug.plugin().runKit(bug.plant(), bug.field("test"), directory);
        System.out.println(bug + ": " + result.replaceAll("\\s+", " "));
        assumeFalse(result.startsWith(KitRun.NOT_CHECKED), result);
        assertThat(result.lines().findFirst().orElse(""))
                .as("%s: %s", bug, bug.field("effect"))
                .startsWith("Broken rule: ")
                .contains(bug.field("rule"));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("plugins")
    @Tag("full")
    void unchangedPluginPassesItsWholeKit(Plugin plugin) throws Exception {
        assertThat(plugin.runKit(plugin.sources(), ".*", directory)).isEqualTo(KitRun.PASSED);
    }
}
