package dev.quoin.tests.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the manual's index, from which the site takes its navigation. */
class IndexTest {
    private static final Path DOCS = Checkout.ROOT.resolve("docs");
    private static final Path INDEX = DOCS.resolve("README.md");

    @Test
    void listsAllUserPages() {
        List<Path> listed = Page.read(INDEX).links().stream().map(DOCS::resolve).toList();
        assertThat(Checkout.pages().stream().map(Page::file).filter(IndexTest::isUserPage))
                .isSubsetOf(listed);
    }

    private static boolean isUserPage(Path file) {
        return file.startsWith(DOCS)
                && !file.equals(INDEX)
                && Stream.of("developers", "spi", "internals")
                        .map(DOCS::resolve)
                        .noneMatch(file::startsWith);
    }
}
