package dev.quoin.tests.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.cli.command.Command;
import dev.quoin.server.config.Flag;
import dev.quoin.tests.released.AllFlags;
import dev.quoin.tests.released.CommandTrees;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that every flag mentioned in the documents exists in the server, a tool or a script. */
class FlagsTest {
    private static final Pattern FLAG = Pattern.compile("(?<![\\w-])--[a-z][a-z0-9-]+");
    private static final Pattern GO_FLAG = Pattern.compile("flags?\\.\\w+\\((?:&[\\w.]+, )?\"([a-z-]+)\"");
    private static final Pattern COMMENT = Pattern.compile("(?m)^ *(/?\\*|//|#(?!!)).*$");

    /** Flags of java, curl, dpkg, gpg, sha256sum, podman, helm and the Kubernetes programs. */
    private static final Set<String> THIRD_PARTY_FLAGS = Set.of(
            "--add-exports",
            "--add-opens",
            "--enable-native-access",
            "--sun-misc-unsafe-memory-access",
            "--http2",
            "--add-architecture",
            "--import",
            "--ignore-missing",
            "--set",
            "--reuse-values",
            "--from-literal",
            "--build-arg",
            "--upload-certs",
            "--etcd-upgrade",
            "--image",
            "--wait",
            "--etcd-servers",
            "--etcd-servers-overrides");

    /** Flags that the documents describe as rejected or use as examples. */
    private static final Set<String> NONEXISTENT_FLAGS = Set.of("--config", "--timeout", "--my-store-cache-size");

    private final Set<String> known = new HashSet<>(THIRD_PARTY_FLAGS);

    @Test
    void documentedFlagsExist() throws ReflectiveOperationException {
        known.addAll(NONEXISTENT_FLAGS);
        AllFlags.TABLE.all().stream().map(Flag::name).forEach(name -> known.add("--" + name));
        CommandTrees.all().values().forEach(this::addAll);
        Checkout.sources().stream()
                .filter(FlagsTest::isOfTools)
                .flatMap(file -> flags(COMMENT.matcher(Checkout.text(file)).replaceAll("")))
                .forEach(known::add);
        Stream.of(
                        "benchmarks/incidents/options.go",
                        "benchmarks/requests/options.go",
                        "benchmarks/requests/aging_options.go")
                .map(file -> Checkout.text(Checkout.ROOT.resolve(file)))
                .flatMap(text -> GO_FLAG.matcher(text).results())
                .forEach(flag -> known.add("--" + flag.group(1)));
        assertThat(Checkout.pages().stream()
                        .flatMap(page -> flags(page.text())
                                .filter(flag -> !known.contains(flag))
                                .map(flag -> page + " names " + flag + ", which does not exist")))
                .isEmpty();
    }

    /**
     * Returns true for production code and scripts. These files contain the flags that they accept as literal
     * {@code --name} text.
     */
    private static boolean isOfTools(Path file) {
        String name = file.toString();
        return name.contains("/src/main/java/")
                || !file.getFileName().toString().contains(".");
    }

    private void addAll(Command command) {
        Stream.concat(command.localFlags().stream(), command.globalFlags().stream())
                .forEach(flag -> known.add("--" + flag.name()));
        command.children().forEach(this::addAll);
    }

    private static Stream<String> flags(String text) {
        return FLAG.matcher(text).results().map(MatchResult::group);
    }
}
