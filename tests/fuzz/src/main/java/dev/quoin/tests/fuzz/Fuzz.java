package dev.quoin.tests.fuzz;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code quoin fuzz}. */
@Command(name = "quoin fuzz", description = "Fuzzes Quoin's parsers. Exits with status 1 if there is a finding.")
public final class Fuzz implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "The fuzzers to run (default: all): ${COMPLETION-CANDIDATES}.")
    private List<Fuzzer> names = new ArrayList<>();

    @Option(names = "--time", paramLabel = "DURATION", description = "The duration of each fuzzer (default: 1m).")
    private Duration time = Duration.ofMinutes(1);

    @Option(names = "--replay", paramLabel = "FILE", description = "Runs one input of one fuzzer, without Jazzer.")
    private @Nullable Path replay;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    boolean help;

    private Fuzz() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Fuzz())
                .registerConverter(Duration.class, Fuzz::duration)
                .execute(arguments));
    }

    /** Parses a duration as the server's flags do. */
    private static Duration duration(String text) {
        ConfigSpec spec = ConfigSpec.builder()
                .bare("time", ConfigType.DURATION, "1m", "The duration.")
                .build();
        return spec.read(Map.of("time", text)).duration("time");
    }

    @Override
    public Integer call() throws Exception {
        if (replay != null) {
            return replay(replay);
        }
        if (time.toSeconds() < 1) {
            return usage("--time must be at least 1s");
        }
        Path module = Path.of(System.getProperty("quoin.fuzz.module", "tests/fuzz"));
        // The writers that make the seeds would log to the console.
        LoggedErrors.install();
        boolean passed = true;
        for (Fuzzer fuzzer : names.isEmpty() ? List.of(Fuzzer.values()) : names) {
            passed &= new JazzerRun(fuzzer, module).run(time, System.out);
        }
        return passed ? 0 : 1;
    }

    /** Replays an input. A finding is thrown, so that picocli or the JVM prints it and exits with status 1. */
    private int replay(Path file) throws Exception {
        if (names.size() != 1) {
            return usage("--replay needs exactly one NAME");
        }
        if (!Files.isRegularFile(file)) {
            return usage("no such file: " + file);
        }
        new Oracle(names.getFirst().target()).check(Files.readAllBytes(file));
        System.out.println(file + ": no finding");
        return 0;
    }

    private static int usage(String problem) {
        System.err.println("quoin fuzz: " + problem);
        return CommandLine.ExitCode.USAGE;
    }
}
