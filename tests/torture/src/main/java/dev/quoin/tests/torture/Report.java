package dev.quoin.tests.torture;

import dev.quoin.tests.torture.cluster.Journal;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The result and the counters of a finished run. */
record Report(Journal journal, long seed, List<String> arguments, Path directory) {
    private static final int MAX_PRINTED_CHARS = 4000;

    /** Returns the report with the complete description of the failure. */
    String full() {
        return text(Integer.MAX_VALUE);
    }

    /** Returns the report for the terminal. */
    String summary() {
        return text(MAX_PRINTED_CHARS);
    }

    private String text(int maxFailureChars) {
        SortedMap<String, Long> counters = journal.counters();
        StringBuilder text = new StringBuilder("\n");
        counters.forEach((name, value) -> text.append(String.format(Locale.ROOT, "%,12d  %s%n", value, name)));
        text.append("\ncommand: " + System.getProperty("quoin.command", "./quoin torture") + " ")
                .append(arguments.stream().map(word -> quoted(word) + " ").collect(Collectors.joining()))
                .append(arguments.contains("--seed") ? "" : "--seed " + seed)
                .append("\nfiles: ")
                .append(directory)
                .append(String.format(
                        Locale.ROOT,
                        "%n%d s, %,d requests succeeded, %,d failed, %,d faults%n",
                        journal.now() / 1_000_000_000,
                        sum(counters, "succeeded "),
                        sum(counters, "failed "),
                        sum(counters, "fault ")));
        String result = journal.failure()
                .map(failure -> (failure.violation() ? "VIOLATION: " : "ABORTED: ") + failure.text())
                .orElse("no violation");
        return text.append(result, 0, Math.min(result.length(), maxFailureChars))
                .append('\n')
                .toString();
    }

    private static long sum(Map<String, Long> counters, String prefix) {
        return counters.entrySet().stream()
                .filter(counter -> counter.getKey().startsWith(prefix))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private static String quoted(String word) {
        return word.matches("[\\w=,./:+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
