package dev.quoin.testkit.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.ArchiveProvider;
import dev.quoin.testkit.crash.CrashExplorer;
import dev.quoin.testkit.crash.DirectoryImage;
import dev.quoin.testkit.crash.JavaCommand;
import dev.quoin.testkit.crash.LocalDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The checks for an archive whose URL names a local directory. They use directories of their own. */
record LocalArchive(ArchiveProvider provider, Map<String, String> config, LocalDirectory directory) {
    private URI url(Path root) throws IOException {
        return URI.create(provider.name() + "://"
                + directory.under(root).toUri().getRawPath().replaceFirst("/$", ""));
    }

    private Archive open(Path root) throws IOException {
        return provider.open(url(root), provider.configSpec().read(config));
    }

    void checkPowerLoss(Path root) throws Exception {
        List<String> arguments =
                JavaCommand.arguments(provider, config, url(root).toString(), "write");
        List<String> names = ArchiveChild.STEPS.stream()
                .map(ArchiveChild.Step::name)
                .distinct()
                .toList();
        List<String> directories =
                names.stream().map(name -> name.substring(0, name.indexOf('/'))).toList();
        new CrashExplorer(root, (copy, succeeded) -> {
                    try (Archive archive = open(copy)) {
                        for (String name : names) {
                            verify(archive, name, succeeded);
                        }
                        assertThat(archive.list("")).as("the listed names").isSubsetOf(directories);
                    }
                })
                .run(ArchiveChild.class, arguments);
    }

    private static void verify(Archive archive, String name, long succeeded) throws IOException {
        byte[] content;
        try (InputStream in = archive.read(name)) {
            content = in.readAllBytes();
        } catch (NoSuchFileException e) {
            content = null;
        }
        // The object must come from the last step that succeeded, or from a later one.
        boolean valid = content == null;
        for (int step = 0; step < ArchiveChild.STEPS.size(); step++) {
            if (ArchiveChild.STEPS.get(step).name().equals(name)) {
                valid = Arrays.equals(content, ArchiveChild.content(step)) || valid && (succeeded & 1L << step) == 0;
            }
        }
        if (!valid) {
            throw new AssertionError(name + (content == null ? " is missing" : " is partial or outdated"));
        }
    }

    void checkRaceWithAnotherProcess(Path root) throws Exception {
        Process child = JavaCommand.start(
                ArchiveChild.class,
                JavaCommand.arguments(provider, config, url(root).toString(), "race"));
        try (Archive archive = open(root)) {
            var results = child.inputReader(UTF_8)
                    .lines()
                    .filter(line -> line.matches("true|false"))
                    .iterator();
            for (int i = 0; i < ArchiveChild.RACES; i++) {
                child.getOutputStream().write(1);
                child.getOutputStream().flush();
                boolean won = archive.create("race/" + i, ArchiveChild.content(1));
                assertThat(Boolean.parseBoolean(results.next()) && won)
                        .as("two processes created the same object")
                        .isFalse();
            }
        } finally {
            child.destroyForcibly().waitFor();
        }
    }

    /**
     * Returns a client whose directory has become a symbolic link to itself. Every access then fails, even for root.
     */
    Archive openUnreachable(Path root) throws IOException {
        Archive archive = open(root);
        archive.create("a", new byte[1]);
        Path path = directory.under(root);
        DirectoryImage.remove(path);
        Files.createSymbolicLink(path, path);
        return archive;
    }
}
