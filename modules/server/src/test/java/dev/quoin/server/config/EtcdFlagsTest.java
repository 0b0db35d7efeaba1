package dev.quoin.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.config.ConfigKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the flags against those of etcd 3.7.1, and the documentation against the flags. */
class EtcdFlagsTest {
    /** Flags whose default differs from etcd's; docs/compatibility.md explains why. */
    private static final Set<String> OTHER_DEFAULTS = Set.of("corrupt-check-time", "data-dir");

    private static final Path DOCUMENT = Path.of("../../docs/compatibility.md");
    private static final String BEGIN = "<!-- flags: EtcdFlagsTest checks what stands here -->\n";
    private static final String END = "<!-- end of flags -->\n";

    @Test
    void implementsOrRejectsEveryEtcdFlag() throws IOException {
        for (String name : etcd().keySet()) {
            boolean ours = NodeKeys.spec().key(name).isPresent() || name.equals("version");
            assertThat(ours != (EtcdFlags.find(name) != null)).as(name).isTrue();
        }
        assertThat(EtcdFlags.all()).extracting(EtcdFlag::name).isSubsetOf(etcd().keySet());
    }

    @Test
    void sharedFlagsHaveEtcdsDefaults() throws IOException {
        Map<String, String> etcd = etcd();
        for (ConfigKey key : NodeKeys.spec().keys()) {
            if (etcd.containsKey(key.name()) && !OTHER_DEFAULTS.contains(key.name())) {
                assertThat(key.defaultText() == null ? "" : key.defaultText())
                        .as(key.name())
                        .isEqualTo(etcd.get(key.name()));
            }
        }
    }

    @Test
    void documentationListsIgnoredFlags() throws IOException {
        String document = Files.readString(DOCUMENT);
        assertThat(document).contains(BEGIN, END);
        String listed = document.substring(document.indexOf(BEGIN) + BEGIN.length(), document.indexOf(END));
        assertThat(listed).isEqualTo(table());
    }

    private static String table() throws IOException {
        return "\n| flag | |\n|---|---|\n"
                + etcd().keySet().stream().map(EtcdFlagsTest::row).collect(Collectors.joining()) + "\n";
    }

    /** Returns the table row for an ignored flag, otherwise an empty string. */
    private static String row(String name) {
        String idle = IgnoredFlags.reason(name);
        return idle == null ? "" : "| `--" + name + "` | " + idle + " |\n";
    }

    /** Returns etcd's flag names, mapped to their default values. */
    private static Map<String, String> etcd() throws IOException {
        try (InputStream in = EtcdFlagsTest.class.getResourceAsStream("etcd-flags.tsv")) {
            List<String> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            Map<String, String> flags = new TreeMap<>();
            lines.forEach(
                    line -> flags.put(line.substring(0, line.indexOf('\t')), line.substring(line.indexOf('\t') + 1)));
            return flags;
        }
    }
}
