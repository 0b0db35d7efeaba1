package dev.quoin.tests.deployment.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses the shell commands from the {@code sh} code blocks of a manual page.
 *
 * <p>A line such as {@code # on m2 and m3} selects the machines for the following commands, and {@code # on each
 * machine} selects m1 to m3. The default is m1. A following block without a language has the expected output.
 */
public final class Page {
    private static final Path FOLDER = Path.of("../../docs");
    private static final String FENCE = "```";
    private static final Pattern WHERE = Pattern.compile("# on (each machine|admin|m\\d.*)");
    private static final Pattern NAME = Pattern.compile("\\b(m\\d|admin)\\b");
    private static final List<String> ALL = List.of("m1", "m2", "m3");

    private final List<Step> steps = new ArrayList<>();
    private final Map<String, List<String>> yamlBlocks = new HashMap<>();
    private String section = "";

    private Page() {}

    /** Reads a page by its name. */
    public static Page of(String name) throws IOException {
        Page page = new Page();
        List<String> lines = Files.readAllLines(FOLDER.resolve(name + ".md"));
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.startsWith("## ")) {
                page.section = line.substring(3);
            } else if (line.startsWith(FENCE)) {
                int end = i + 1 + lines.subList(i + 1, lines.size()).indexOf(FENCE);
                List<String> block = lines.subList(i + 1, end);
                switch (line) {
                    case FENCE + "sh" -> page.commands(i + 2, block);
                    case FENCE -> page.shown(block);
                    case FENCE + "yaml" ->
                        page.yamlBlocks
                                .computeIfAbsent(page.section, heading -> new ArrayList<>())
                                .add(String.join("\n", block) + "\n");
                    default -> {
                        // Other blocks show file contents, not commands.
                    }
                }
                i = end;
            }
        }
        return page;
    }

    List<Step> steps() {
        return steps;
    }

    /** Returns the steps under a heading. */
    public List<Step> section(String heading) {
        List<Step> found =
                steps.stream().filter(step -> step.section().equals(heading)).toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("no commands under the heading " + heading);
        }
        return found;
    }

    /** Returns the commands of the only step under a heading that contains a text. */
    public String block(String heading, String text) {
        return only(section(heading).stream().map(step -> String.join("\n", step.commands())), heading, text);
    }

    /** Returns the commands of the page's only step that contains a text. */
    public String block(String text) {
        return only(steps.stream().map(step -> String.join("\n", step.commands())), "any heading", text);
    }

    /** Returns the only YAML block under a heading that contains a text. */
    public String yaml(String heading, String text) {
        return only(yamlBlocks.getOrDefault(heading, List.of()).stream(), heading, text);
    }

    private static String only(Stream<String> blocks, String heading, String text) {
        List<String> found = blocks.filter(block -> block.contains(text)).toList();
        if (found.size() != 1) {
            throw new IllegalArgumentException(found.size() + " blocks under " + heading + " contain " + text);
        }
        return found.getFirst();
    }

    private void commands(int first, List<String> block) {
        List<String> machines = List.of("m1");
        int begin = 0;
        for (int i = 0; i < block.size(); i++) {
            if (WHERE.matcher(block.get(i)).matches()) {
                add(first + begin, machines, block.subList(begin, i));
                machines = machines(block.get(i));
                begin = i + 1;
            }
        }
        add(first + begin, machines, block.subList(begin, block.size()));
    }

    private static List<String> machines(String where) {
        List<String> named =
                NAME.matcher(where).results().map(MatchResult::group).toList();
        return named.isEmpty() ? ALL : named;
    }

    private void add(int line, List<String> machines, List<String> commands) {
        if (!commands.isEmpty()) {
            steps.add(new Step(section, line, machines, commands, List.of()));
        }
    }

    private void shown(List<String> block) {
        Step last = steps.removeLast();
        steps.add(new Step(last.section(), last.line(), last.machines(), last.commands(), block));
    }
}
