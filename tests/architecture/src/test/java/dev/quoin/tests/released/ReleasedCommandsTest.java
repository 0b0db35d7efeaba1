package dev.quoin.tests.released;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Flag;
import dev.quoin.server.config.FlagTable;
import dev.quoin.server.config.Help;
import dev.quoin.server.config.HelpWanted;
import dev.quoin.server.config.NodeKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the released commands and flags of all tools still exist. In the list of released commands, a flag that
 * takes a value ends with an equals sign.
 */
class ReleasedCommandsTest {
    private static final Pattern FLAG = Pattern.compile("--[a-z][a-z-]*");

    /** Matches a usage line in the help output of {@code quoin}. The line begins with the name of a command. */
    private static final Pattern USAGE = Pattern.compile("(?m)^  quoin ([a-z-]+)(.*)$");

    private static final Pattern DECLARED = Pattern.compile("names = (\\{[^}]*}|\"[^\"]*\")");

    private final Set<String> present = new HashSet<>();

    @Test
    void releasedCommandsAndFlagsExist() throws IOException, ReflectiveOperationException {
        quoin();
        CommandTrees.all().forEach(this::tool);
        // Read these tools' sources, because they run from the checkout and may be built after this module.
        declared("quoin bench", Path.of("../../benchmarks/src/main/java"));
        declared("quoin sim", Path.of("../simulation/src/main/java"));
        ReleasedList.named("commands").requireIn(present);
    }

    private void quoin() {
        results(USAGE, Help.of(new FlagTable(NodeKeys.spec(), List.of()), HelpWanted.MAIN))
                .forEach(line -> {
                    String command = "quoin " + line.group(1);
                    present.add(command);
                    results(FLAG, line.group(2)).forEach(flag -> present.add(command + " " + flag.group()));
                });
    }

    /**
     * Records a flag. Skips the help flag, because every command has it. Also skips the empty name, which means that a
     * flag has no short form.
     */
    private void flag(String command, String name, String value) {
        if (!Set.of("", "-", "-h", "--help").contains(name)) {
            present.add(command + " " + name + value);
        }
    }

    private void tool(String path, Command command) {
        present.add(path);
        for (Flag flag : command.localFlags()) {
            String value = flag.isSwitch() ? "" : "=";
            flag(path, "--" + flag.name(), value);
            flag(path, "-" + flag.shorthand(), value);
        }
        command.children().forEach(child -> tool(path + " " + child.name(), child));
    }

    private void declared(String tool, Path sources) throws IOException {
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                results(DECLARED, Files.readString(file))
                        .flatMap(names -> results(FLAG, names.group(1)))
                        .forEach(flag -> present.add(tool + " " + flag.group()));
            }
        }
    }

    private static Stream<MatchResult> results(Pattern pattern, String text) {
        return pattern.matcher(text).results();
    }
}
