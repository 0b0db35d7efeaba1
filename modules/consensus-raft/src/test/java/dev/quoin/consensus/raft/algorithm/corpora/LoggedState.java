package dev.quoin.consensus.raft.algorithm.corpora;

import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The role, term and configuration that a member must have after a case. These values come from the log lines in the
 * case's expected output. They are compared with the member's state, never with the member's log output.
 */
final class LoggedState {
    private static final Pattern ROLE = Pattern.compile(" *INFO (\\d+) became (\\S+) at term (\\d+)");
    private static final Pattern CONFIG = Pattern.compile(" *INFO (\\d+) switched .*?(voters=.*)");
    private static final Pattern NO_LEADER = Pattern.compile(" *INFO (\\d+) forgetting .*");

    private @Nullable Role role;
    private long term;
    private @Nullable String config;
    private boolean leaderForgotten;

    /** Creates a state that requires nothing until a log line reports a change. */
    LoggedState() {}

    /**
     * Creates a state that expects the member to be unchanged from {@code before}, unless a log line reports a change.
     */
    LoggedState(RaftNode before) {
        role = before.role();
        term = before.term();
        config = before.config().toString();
    }

    /** Updates the expected state from the case's log lines about a member, and compares it with the member's state. */
    void check(Directive directive, RaftNode node) {
        List<String> lines = directive.expected().lines().toList();
        lines.forEach(line -> read(line, Long.toString(node.id())));
        if (role != null) {
            require(directive, node, "role", role, node.role());
            require(directive, node, "term", term, node.term());
        }
        if (config != null) {
            require(directive, node, "configuration", config, node.config().toString());
        }
        if (leaderForgotten) {
            require(directive, node, "leader", 0L, node.lead());
        }
    }

    private void read(String line, String id) {
        Matcher transition = ROLE.matcher(line);
        if (transition.matches() && transition.group(1).equals(id)) {
            role = Role.valueOf(transition.group(2).toUpperCase(Locale.ROOT).replace('-', '_'));
            term = Long.parseLong(transition.group(3));
        }
        Matcher change = CONFIG.matcher(line);
        if (change.matches() && change.group(1).equals(id)) {
            config = change.group(2);
        }
        Matcher forgotten = NO_LEADER.matcher(line);
        leaderForgotten |= forgotten.matches() && forgotten.group(1).equals(id);
    }

    private static void require(Directive directive, RaftNode node, String property, Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new AssertionError("line %d, %s: expected member %d to have %s %s, but it has %s"
                    .formatted(directive.line(), directive.command(), node.id(), property, expected, actual));
        }
    }
}
