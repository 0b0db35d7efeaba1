package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the notices for native code, whose licences no POM states. */
@Tag("gate")
class NoticeIT {
    private static final Pattern TEXT = Pattern.compile("licences/\\S+\\.txt|LICENSE");

    private final Path home = Tree.built().home();

    @Test
    void everyIncludedComponentHasItsLicenceText() throws IOException {
        String notice = Files.readString(home.resolve("NOTICE"));
        List<String> entries =
                List.of(notice.substring(notice.indexOf("zstd-jni")).split("\n\n"));
        assertThat(entries)
                .allSatisfy(entry -> assertThat(TEXT.matcher(entry).results())
                        .isNotEmpty()
                        .allSatisfy(
                                text -> assertThat(home.resolve(text.group())).isNotEmptyFile()));
    }

    @Test
    void namesEveryDirectoryWithNativeLibraries() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            assertThat(home.resolve("NOTICE"))
                    .content()
                    .contains(files.filter(file -> file.endsWith("native"))
                            .map(file -> home.relativize(file).toString())
                            .toList());
        }
    }
}
