package dev.quoin.tests.kits;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** A paragraph of a file in {@code bugs/}. The module's README describes the format. */
record Bug(Plugin plugin, String paragraph) {
    static List<Bug> all() throws IOException {
        List<Bug> bugs = new ArrayList<>();
        for (Plugin plugin : Plugin.values()) {
            for (String paragraph : Files.readString(
                            Path.of("bugs", plugin.name().toLowerCase(Locale.ROOT) + ".txt"))
                    .split("\n\n")) {
                bugs.add(new Bug(plugin, paragraph));
            }
        }
        return bugs;
    }

    String field(String name) {
        return lines(name + ": ");
    }

    private String lines(String prefix) {
        return paragraph
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the plugin's sources with this bug. */
    Map<String, String> plant() throws IOException {
        Map<String, String> sources = plugin.sources();
        String original = sources.get(field("file"));
        assertThat(original).as("the place of the bug %s", this).containsOnlyOnce(lines("-"));
        sources.put(field("file"), original.replace(lines("-"), lines("+")));
        return sources;
    }

    @Override
    public String toString() {
        return field("bug");
    }
}
