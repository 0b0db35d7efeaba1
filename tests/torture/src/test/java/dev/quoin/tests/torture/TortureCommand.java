package dev.quoin.tests.torture;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code quoin torture} on the distribution under test, with a time bound that suits a busy machine. */
final class TortureCommand {
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    private TortureCommand() {}

    static CommandResult run(Path directory, String arguments, String... javaOptions) {
        Path home = ServerProgram.underTest().executable().getParent().getParent();
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(List.of(javaOptions));
        words.addAll(List.of(
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Torture.class.getName(),
                "--availability=3m",
                "--distribution=" + home,
                "--directory=" + directory));
        words.addAll(List.of(arguments.split(" ")));
        if (!arguments.contains("--seed")) {
            words.addAll(List.of("--seed", Long.toString(Seeds.of("quoin.torture.seed"))));
        }
        Command command = new Command(words);
        Peer.findNewest()
                .ifPresent(
                        etcd -> command.with("QUOIN_PEER_NEWEST_BIN", etcd.bin().toString()));
        CommandResult result = command.run("", TIMEOUT);
        System.out.println(result.text());
        return result;
    }
}
