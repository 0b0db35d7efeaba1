package dev.quoin.backup.restore;

import java.io.IOException;
import java.util.List;

/** Thrown if a tool could mean several timelines. The message has one line for each. */
public final class AmbiguousTimelineException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String problem;
    private final transient List<TimelineRange> choices;

    AmbiguousTimelineException(String problem, List<TimelineRange> choices) {
        super(problem + "; choose one with --timeline:" + Histories.describe(choices));
        this.problem = problem;
        this.choices = List.copyOf(choices);
    }

    /**
     * Returns a message that repeats a shell command for each choice.
     *
     * @param command the text that precedes {@code timeline=NAME}
     * @param rest the text that follows it
     */
    public String messageFor(String command, String rest) {
        return problem + "; run one of these commands:" + Histories.describe(command, rest, choices);
    }
}
