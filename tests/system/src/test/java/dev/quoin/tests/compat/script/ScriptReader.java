package dev.quoin.tests.compat.script;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads a script. The first character of a line gives its type:
 *
 * <pre>
 * #  text              a comment
 * &gt; put a b            runs a command to completion
 * |  text              adds a line to that command's standard input
 * |*129 text           adds the line 129 times, replacing % with a counter
 * |@900                adds a line of 900 letters
 * =  lease ([0-9a-f]+) captures the match from that command's output as $lease
 * ~2 watch a           runs a command until it has printed two lines
 * &amp;w watch -i          starts a background command and names it w
 * &lt;w watch a           types a line into w
 * ?w 3                 waits until w has printed three lines
 * .w                   stops w
 * </pre>
 */
final class ScriptReader {

    private final List<Step> steps = new ArrayList<>();
    private final StringBuilder input = new StringBuilder();
    private final List<Step.Capture> captures = new ArrayList<>();
    private String command = "";

    static List<Step> read(List<String> lines) {
        ScriptReader reader = new ScriptReader();
        lines.forEach(reader::accept);
        reader.endCommand();
        return List.copyOf(reader.steps);
    }

    private void accept(String line) {
        if (line.isBlank() || line.startsWith("#")) {
            return;
        }
        String rest = line.substring(1).strip();
        switch (line.charAt(0)) {
            case '>' -> {
                endCommand();
                command = rest;
            }
            case '|' -> addInput(line.substring(1));
            case '=' -> captures.add(new Step.Capture(before(rest), after(rest)));
            default -> {
                endCommand();
                steps.add(other(line, rest));
            }
        }
    }

    private static Step other(String line, String rest) {
        return switch (line.charAt(0)) {
            case '~' -> new Step.RunUntil(after(rest), Words.of(after(rest)), Integer.parseInt(before(rest)));
            case '&' -> new Step.Start(after(rest) + " (starts)", before(rest), Words.of(after(rest)));
            case '<' -> new Step.Type(after(rest) + " (typed)", before(rest), after(rest));
            case '?' -> new Step.Await(rest + " (lines)", before(rest), Integer.parseInt(after(rest)));
            case '.' -> new Step.End(rest + " (all it printed)", rest);
            default -> throw new IllegalArgumentException("not a line of a script: " + line);
        };
    }

    private void addInput(String typed) {
        String line = typed.strip();
        if (line.startsWith("*")) {
            for (int i = 0; i < Integer.parseInt(before(line).substring(1)); i++) {
                input.append(after(line).replace("%", Integer.toString(i))).append('\n');
            }
        } else if (line.startsWith("@")) {
            input.append("x".repeat(Integer.parseInt(line.substring(1)))).append('\n');
        } else {
            input.append(line).append('\n');
        }
    }

    private void endCommand() {
        if (!command.isEmpty()) {
            steps.add(new Step.Run(command + shownInput(), Words.of(command), input.toString(), List.copyOf(captures)));
        }
        command = "";
        input.setLength(0);
        captures.clear();
    }

    /** Returns the input as one line, truncated if it is long. */
    private String shownInput() {
        String line = input.toString().strip().replace("\n", " ; ");
        return line.isEmpty() ? "" : " <<< " + (line.length() > 90 ? line.substring(0, 90) + "..." : line);
    }

    private static String before(String line) {
        return line.strip().split(" +", 2)[0];
    }

    private static String after(String line) {
        String[] parts = line.strip().split(" +", 2);
        if (parts.length < 2) {
            throw new IllegalArgumentException("something is missing in the script's line: " + line);
        }
        return parts[1];
    }
}
