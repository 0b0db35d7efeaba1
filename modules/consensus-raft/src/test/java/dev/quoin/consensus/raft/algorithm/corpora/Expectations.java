package dev.quoin.consensus.raft.algorithm.corpora;

import dev.quoin.consensus.raft.algorithm.StepResult;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeException.Kind;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rewrites a case's expected output so that it contains no wording that is specific to etcd-io/raft. Drops the log
 * lines, and replaces each error message with the kind of error. {@link LoggedState} checks the state changes that the
 * log lines report.
 */
final class Expectations {
    private static final Pattern LOG_LINE = Pattern.compile(" *(DEBUG|INFO|WARN|ERROR|FATAL) .*");
    private static final Map<String, StepResult> STEP_ERRORS =
            Map.of("dropped", StepResult.PROPOSAL_DROPPED, "not found", StepResult.PEER_NOT_FOUND);
    private static final Map<String, Kind> CHANGE_ERRORS = Map.of(
            "already", Kind.ALREADY_JOINT,
            "non-joint", Kind.NOT_JOINT,
            "simple", Kind.SIMPLE_WHILE_JOINT,
            "zero-voter", Kind.NO_OUTGOING_VOTERS,
            "more than one", Kind.SEVERAL_VOTERS,
            "all voters", Kind.NO_VOTERS_LEFT);

    private Expectations() {}

    /** Formats an error in the form that both the expected and the actual output use. */
    static String error(Enum<?> kind) {
        return "error: " + kind.name();
    }

    static String interaction(String expected) {
        String text = expected.lines()
                .filter(line -> !LOG_LINE.matcher(line).matches())
                .map(line -> line.stripLeading().startsWith("raft") ? classify(line, STEP_ERRORS) : line)
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        return text.isEmpty() ? "ok\n" : text;
    }

    static String confChange(String expected) {
        return expected.startsWith("voters=") ? expected : classify(expected, CHANGE_ERRORS) + "\n";
    }

    /**
     * Replaces an error message with the kind of error, and keeps the indentation. The message must contain exactly one
     * of the keywords in {@code kindsByKeyword}.
     */
    private static String classify(String text, Map<String, ? extends Enum<?>> kindsByKeyword) {
        var matches = kindsByKeyword.keySet().stream().filter(text::contains).toList();
        if (matches.size() != 1) {
            throw new AssertionError("cannot classify the expected error: " + text);
        }
        String indent = " ".repeat(text.length() - text.stripLeading().length());
        return indent + error(Objects.requireNonNull(kindsByKeyword.get(matches.getFirst())));
    }
}
