package dev.quoin.tools.check;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Prints each result as it arrives. At the end, it lists the checks that did not run, the failures and the totals. */
final class Report {
    private static final int FAILED = 1;
    private static final int INCOMPLETE = 3;

    /** The kits' words if they cannot observe a plugin's syncs. Such a plugin may lose data, so it does not pass. */
    private static final String NO_DURABILITY = "durability was not checked";

    private final PrintWriter out;
    private final List<String> failures = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();
    private int passed;
    private boolean incomplete;

    Report(PrintWriter out) {
        this.out = out;
    }

    void passed(String check) {
        passed++;
        out.println("passed       " + check);
    }

    void failed(String check, String reason) {
        failures.add(entry(check, reason));
        out.println("FAILED       " + check);
    }

    void notChecked(String check, String reason) {
        incomplete |= reason.contains(NO_DURABILITY);
        omissions.add(entry(check, reason));
    }

    /** Records that a required kit did not run on a plugin. The exit code then cannot be 0. */
    void kitNotRun(String plugin, String reason) {
        incomplete = true;
        notChecked(plugin + ": the whole kit", reason);
    }

    boolean hasFailures() {
        return !failures.isEmpty();
    }

    /** Prints the summary, and returns the exit code. */
    int finish() {
        list("Not checked", omissions);
        list("Failed", failures);
        out.printf("%n%d passed, %d failed, %d not checked%n", passed, failures.size(), omissions.size());
        return hasFailures() ? FAILED : incomplete ? INCOMPLETE : 0;
    }

    private void list(String heading, List<String> entries) {
        if (!entries.isEmpty()) {
            out.printf("%n%s:%n%s", heading, String.join("", entries));
        }
    }

    private static String entry(String check, String reason) {
        return check.indent(2) + reason.indent(6);
    }
}
