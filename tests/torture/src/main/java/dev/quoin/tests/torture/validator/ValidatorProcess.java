package dev.quoin.tests.torture.validator;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.torture.cluster.Journal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The Go program, which serves all histories of a run. Its {@code main.go} specifies the commands and responses. */
public final class ValidatorProcess implements AutoCloseable {
    /** Exceeds the program's own limit for the search of a linearization. */
    private static final Duration VALIDATION_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration FOREVER = Duration.ofDays(3650);

    private final Journal journal;
    private final Duration timeout;
    private final BackgroundCommand process;
    private int commands;
    private volatile boolean closed;

    /** @param counts the sizes of a validated history, by name */
    record Response(String status, String reason, Map<String, Long> counts) {}

    /** Starts the program. */
    public ValidatorProcess(Path program, int rate, Duration availability, @Nullable PlantedBug bug, Journal journal) {
        this.journal = journal;
        timeout = VALIDATION_TIMEOUT.plus(availability.multipliedBy(2));
        List<String> words = new ArrayList<>(
                List.of(program.toString(), "-rate=" + rate, "-timeout=" + availability.toMillis() + "ms"));
        if (bug == PlantedBug.STALE_READ || bug == PlantedBug.LOST_EVENT) {
            words.add("-plant=" + bug);
        }
        process = new Command(words).background();
        // Without this, a crash would end the traffic, and the cluster would be blamed for making no progress.
        journal.fork("check validator", () -> {
            List<String> errors = process.errors().toEnd(FOREVER);
            if (!closed) {
                journal.abort("the validator exited:\n" + String.join("\n", errors));
            }
        });
    }

    /** Runs a command, and aborts the run unless it succeeds. */
    void run(String command) {
        Response response = call(command);
        if (!response.status().equals("ok")) {
            journal.abort("the validator failed at '" + command + "': " + response.reason());
            throw new Journal.Stopped();
        }
    }

    /** Runs a command, and returns its response. */
    Response call(String command) {
        int number = ++commands;
        journal.history("validator: " + command);
        process.type(command);
        long deadline = journal.now() + timeout.toNanos();
        while (process.output().soFar().size() < number) {
            if (journal.now() > deadline) {
                journal.abort("the validator does not respond to '" + command + "'");
            }
            journal.sleep(POLL_INTERVAL);
        }
        String[] fields = process.output().soFar().get(number - 1).split("\t");
        Map<String, Long> counts = new LinkedHashMap<>();
        for (String count : fields[2].split(",")) {
            String[] nameAndValue = count.split("=");
            counts.put(nameAndValue[0], Long.valueOf(nameAndValue[1]));
        }
        return new Response(fields[0], fields[1], counts);
    }

    @Override
    public void close() {
        closed = true;
        process.close();
    }
}
