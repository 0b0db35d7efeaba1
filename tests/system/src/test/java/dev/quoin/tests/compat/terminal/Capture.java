package dev.quoin.tests.compat.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A screen capture in docs/quoinctl.md, between {@code <!-- capture: name -->} and {@code <!-- end of name -->}. The
 * capture must match the actual screen, except for numbers. With {@code -Dquoin.page.write=true}, the test rewrites the
 * capture instead of comparing it.
 */
record Capture(String name) {
    private static final boolean WRITE = Boolean.getBoolean("quoin.page.write");
    private static final Path PAGE = page();

    private static Path page() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.isRegularFile(folder.resolve("mvnw"))) {
            folder = folder.getParent();
        }
        return folder.resolve("docs/quoinctl.md");
    }

    void check(String command, String screen) throws IOException {
        String page = Files.readString(PAGE);
        String mark = "<!-- capture: " + name + " -->\n";
        int begin = page.indexOf(mark) + mark.length();
        int end = page.indexOf("<!-- end of " + name + " -->");
        assertThat(begin > mark.length() && end >= begin)
                .as("the markers for %s in %s", name, PAGE)
                .isTrue();
        String shown = "```\n$ " + command + "\n" + screen + "\n```\n";
        if (WRITE) {
            Files.writeString(PAGE, page.substring(0, begin) + shown + page.substring(end));
        } else {
            assertThat(maskNumbers(shown)).isEqualTo(maskNumbers(page.substring(begin, end)));
        }
    }

    /** Masks numbers, padding and member roles, which vary between runs. */
    private static String maskNumbers(String text) {
        return text.replaceAll("[0-9]+(\\.[0-9]+)*", "0")
                .replaceAll("0 [kMG]?B", "0 B")
                .replaceAll("leader|follower", "member")
                .replaceAll(" +", " ");
    }
}
