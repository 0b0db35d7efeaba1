package dev.quoin.tests.deployment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Extracts the indented commands from a file's comments, one command per line. */
final class Steps {
    private static final Pattern COMMAND = Pattern.compile("(?m)^# {2,}(?:\\d+\\. )?((?:kubectl|mv|quoin\\w*) .*)$");

    private Steps() {}

    static List<String> in(Path file) throws IOException {
        return COMMAND.matcher(Files.readString(file))
                .results()
                .map(step -> step.group(1).strip())
                .toList();
    }
}
