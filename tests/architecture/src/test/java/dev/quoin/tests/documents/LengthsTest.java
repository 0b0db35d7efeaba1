package dev.quoin.tests.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the manual short. Words are counted as by {@code wc -w}, including commands and table markup. */
class LengthsTest {
    private static final Path DOCS = Checkout.ROOT.resolve("docs");
    private static final Pattern WORD = Pattern.compile("\\S+");

    private final Page readme = Page.read(Checkout.ROOT.resolve("README.md"));
    private final Page index = Page.read(DOCS.resolve("README.md"));

    @Test
    void readmeIsShort() {
        assertThat(words(readme)).isLessThanOrEqualTo(500);
    }

    @Test
    void releaseNotesAreShort() {
        Page changelog = Page.read(Checkout.ROOT.resolve("CHANGELOG.md"));
        assertThat(changelog.text().split("(?m)^## "))
                .allSatisfy(version ->
                        assertThat(words(new Page(changelog.file(), version))).isLessThanOrEqualTo(1_000));
    }

    @Test
    void guidesAreShort() {
        String text = index.text();
        String guides = text.substring(text.indexOf("## Guides"), text.indexOf("## Reference"));
        assertThat(new Page(index.file(), guides).links())
                .isNotEmpty()
                .allSatisfy(link -> assertThat(words(Page.read(DOCS.resolve(link))))
                        .as(link)
                        .isLessThanOrEqualTo(1_200));
    }

    /** The index decides which pages are guides, so a page that it omits would escape their limit. */
    @Test
    void indexListsAllUserPages() {
        List<Path> listed = index.links().stream().map(DOCS::resolve).toList();
        assertThat(userPages().filter(page -> !page.equals(index)).map(Page::file))
                .isSubsetOf(listed);
    }

    @Test
    void userPagesAreShortTogether() {
        assertThat(words(readme) + userPages().mapToLong(LengthsTest::words).sum())
                .isLessThanOrEqualTo(41_000);
    }

    @Test
    void wholeManualIsBounded() {
        assertThat(allPages().mapToLong(LengthsTest::words).sum()).isLessThanOrEqualTo(98_000);
    }

    private static Stream<Page> allPages() {
        return Checkout.pages().stream().filter(page -> page.file().startsWith(DOCS));
    }

    private static Stream<Page> userPages() {
        return allPages()
                .filter(page -> Stream.of("developers", "spi", "internals")
                        .map(DOCS::resolve)
                        .noneMatch(page.file()::startsWith));
    }

    private static long words(Page page) {
        return WORD.matcher(page.text()).results().count();
    }
}
