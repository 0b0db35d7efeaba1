package dev.quoin.tests.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that links and document paths resolve. */
class LinksTest {
    private static final Pattern PAGE = Pattern.compile("\\bdocs/[\\w./-]+\\.md\\b");

    @Test
    void documentLinksResolve() {
        List<Page> pages = Checkout.pages();
        assertThat(pages).hasSizeGreaterThan(20);
        assertThat(pages.stream()
                        .flatMap(page -> page.links().stream()
                                .filter(link -> !exists(page, link))
                                .map(link -> page + " has a dead link to " + link)))
                .isEmpty();
    }

    private static boolean exists(Page page, String link) {
        int hash = link.indexOf('#');
        String path = hash < 0 ? link : link.substring(0, hash);
        Path directory = Objects.requireNonNull(page.file().getParent());
        Path target = path.isEmpty() ? page.file() : directory.resolve(path).normalize();
        return Files.exists(target) && (hash < 0 || Page.read(target).anchors().contains(link.substring(hash + 1)));
    }

    @Test
    void documentsReferencedInCodeExist() {
        assertThat(Checkout.sources().stream()
                        .flatMap(file -> PAGE.matcher(Checkout.text(file))
                                .results()
                                .filter(name -> !Files.exists(Checkout.ROOT.resolve(name.group())))
                                .map(name -> Checkout.ROOT.relativize(file) + " names " + name.group()
                                        + ", which does not exist")))
                .isEmpty();
    }
}
