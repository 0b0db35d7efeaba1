package dev.quoin.tools.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Creates projects from the checkout's examples. {@code examples/check} builds such projects. */
class NewCommandTest {
    private final NewCommand command = new NewCommand(Path.of(".."), "1.2.3", new PrintWriter(new StringWriter()));

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void renamesThePluginAndUsesTheArchive(Example example) throws IOException {
        Path project = directory.resolve("my-own");
        assertThat(new CommandLine(command).execute(project.toString(), "--from=" + example, "--package=org.acme"))
                .isZero();

        assertThat(project.resolve("pom.xml"))
                .content()
                .containsOnlyOnce("<repositories>")
                .contains("<groupId>org.acme<", "<artifactId>my-own<", "<quoin.version>1.2.3<", "plugins/my-own<")
                .containsPattern("slf4j-api</artifactId>\\s*<version>.*\\s*<scope>provided<");
        assertThat(project.resolve(".mvn/maven.config")).content().startsWith("-Dquoin.repository=file:/");
        assertThat(project.resolve("src/main/java/org/acme")).isNotEmptyDirectory();
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(project)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file));
            }
        }
        assertThat(all)
                .containsOnlyOnce("return \"my-own\";")
                .doesNotContain(
                        "com.example", "-SNAPSHOT", "mavenLocal", "--" + example.plugin, "plugins/" + example.plugin);
    }

    @ParameterizedTest
    @EnumSource
    void namesLocalPathsOnlyInIgnoredFiles(Example example) throws IOException {
        Path project = directory.resolve("shared");
        assertThat(new CommandLine(command).execute(project.toString(), "--from=" + example))
                .isZero();

        List<String> ignored = Files.readAllLines(project.resolve(".gitignore"));
        try (Stream<Path> files = Files.walk(project)) {
            assertThat(files.filter(Files::isRegularFile))
                    .filteredOn(file -> !ignored.contains("/" + project.relativize(file)))
                    .contains(project.resolve("pom.xml"))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("file:/"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"My_Store", "1st", "store-", "native"})
    void refusesInvalidNamesWithoutWriting(String name) {
        command.directory = directory.resolve(name);
        assertThatIllegalArgumentException().isThrownBy(command::call).withMessageContaining(name);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void refusesAnExistingDirectory() throws IOException {
        command.directory = Files.createDirectory(directory.resolve("mine"));
        assertThatIllegalArgumentException().isThrownBy(command::call).withMessageEndingWith("already exists");
    }
}
