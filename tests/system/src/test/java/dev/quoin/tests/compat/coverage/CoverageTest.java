package dev.quoin.tests.compat.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that every RPC and every field is used by at least one test. Checks the same for every flag that has an
 * effect.
 */
class CoverageTest {
    private static final String ETCDS_FLAGS =
            "modules/server/src/test/resources/dev/quoin/server/config/etcd-flags.tsv";

    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| `--([a-z0-9-]+)` \\|");
    private static final Pattern FIRST_WORD = Pattern.compile("(?m)^[a-z0-9-]+");

    private static final Evidence EVIDENCE = new Evidence();

    private final Api api = new Api();

    @Test
    void everyRpcIsCalled() {
        check(api.methods());
    }

    @Test
    void everyRequestFieldIsSet() {
        check(api.requestFields());
    }

    @Test
    void everyResponseFieldIsCompared() {
        check(api.responseFields());
    }

    @Test
    void everyEffectiveFlagIsTested() throws IOException {
        Set<String> names = new TreeSet<>(names(FIRST_WORD, ETCDS_FLAGS, "", ""));
        // Add only the member's own flags. Each plugin's module tests that plugin's flags, and those tests use the flag
        // names without the prefix.
        names.addAll(names(FIRST_CELL, "docs/configuration.md", "### Member\n", "### Client ports"));
        names.removeAll(names(FIRST_CELL, "docs/compatibility.md", "<!-- flags:", "<!-- end of flags -->"));
        Map<String, Predicate<String>> flags = new TreeMap<>();
        for (String name : names) {
            Predicate<String> given = Pattern.compile("[\"\\s(](--)?" + Pattern.quote(name) + "[\"\\s=]")
                    .asPredicate();
            flags.put("--" + name, text -> text.contains(name) && given.test(text));
        }
        assertThat(flags).hasSizeGreaterThan(100);
        check(flags);
    }

    private void check(Map<String, Predicate<String>> expected) {
        assertThat(expected).isNotEmpty();
        assertThat(expected.entrySet().stream()
                        .filter(one -> !EVIDENCE.shows(one.getValue()))
                        .map(Map.Entry::getKey))
                .as("items that no test uses")
                .isEmpty();
    }

    /** Returns the pattern's matches between two markers in a file. Empty markers select the whole file. */
    private static Set<String> names(Pattern pattern, String file, String begin, String end) throws IOException {
        String text = Files.readString(Evidence.ROOT.resolve(file));
        assertThat(text).contains(begin, end);
        int from = text.indexOf(begin);
        return pattern.matcher(text.substring(from, end.isEmpty() ? text.length() : text.indexOf(end, from)))
                .results()
                .map(found -> found.group(found.groupCount()))
                .collect(Collectors.toSet());
    }
}
