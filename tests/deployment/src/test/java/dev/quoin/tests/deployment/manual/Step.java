package dev.quoin.tests.deployment.manual;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Commands that a page has for some machines.
 *
 * @param section the heading that they stand below
 * @param line where they begin in the page
 * @param machines the names of those on which they are typed, one after the other
 * @param commands line by line
 * @param shown what the page says that they print; {@code …} stands for anything
 */
public record Step(String section, int line, List<String> machines, List<String> commands, List<String> shown) {

    /** The same with other commands. */
    Step edited(UnaryOperator<String> edit) {
        return new Step(section, line, machines, commands.stream().map(edit).toList(), shown);
    }
}
