package dev.quoin.junit.consensus;

import static java.util.stream.Collectors.joining;

import dev.quoin.embedded.MemberState;
import dev.quoin.junit.log.LastLines;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the faults of one test, and explains its failure. Only the test's thread uses this class. */
final class FailureReport {
    private static final Logger LOG = LoggerFactory.getLogger(FailureReport.class);

    private final LastLines log = LastLines.ofThisProcess();
    private final long earlierLines = log.count();
    private final List<String> faults = new ArrayList<>();
    private boolean attached;

    void add(Fault fault, String member) {
        faults.add(Instant.now() + " " + fault + " " + member);
        LOG.warn("the kit injects {} into {}", fault, member);
    }

    /** Attaches the report to the first failure as a suppressed exception, which every test runner displays. */
    void attachTo(Throwable failure, List<MemberState> members) {
        if (!attached) {
            attached = true;
            failure.addSuppressed(new Details("the cluster at the time of the failure"
                    + section("Faults", faults.stream())
                    + section("Members", members.stream().map(String::valueOf))
                    + section("Last log lines", log.after(earlierLines).stream())
                    + section("Threads", threads())));
        }
    }

    private static String section(String title, Stream<String> lines) {
        String text = lines.collect(joining("\n  "));
        return "\n" + title + ":\n  " + (text.isEmpty() ? "none" : text);
    }

    /** Returns each distinct stack once, after the names of its threads. */
    private static Stream<String> threads() {
        Map<String, List<String>> names = new LinkedHashMap<>();
        Thread.getAllStackTraces().forEach((thread, frames) -> {
            String stack = Stream.of(frames).map(frame -> "\n    " + frame).collect(joining());
            names.computeIfAbsent(stack, _ -> new ArrayList<>()).add(thread.getName());
        });
        return names.entrySet().stream()
                .map(entry -> String.join(", ", entry.getValue()) + entry.getKey())
                .sorted();
    }

    private static final class Details extends Exception {
        private static final long serialVersionUID = 1L;

        Details(String message) {
            super(message, null, false, false);
        }
    }
}
