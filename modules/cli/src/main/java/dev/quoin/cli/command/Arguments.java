package dev.quoin.cli.command;

import java.util.List;

/**
 * A parsed command line.
 *
 * @param program the name that the tool was invoked with
 * @param command the selected command
 * @param flags the command's flags and their values
 * @param words the positional arguments
 * @param all all arguments, unparsed
 */
public record Arguments(String program, Command command, Flags flags, List<String> words, List<String> all) {

    /**
     * Parses a command line.
     *
     * @param root the root command, whose name is not part of {@code words}
     * @throws ParseException if a flag is unknown to the selected command, or its value is missing or invalid
     */
    public static Arguments read(Command root, String program, List<String> words) throws ParseException {
        Finder.Found found = Finder.find(root, words);
        Flags flags = new Flags(found.command().allFlags());
        List<String> rest = new FlagParser(found.command(), flags).parse(found.words());
        return new Arguments(program, found.command(), flags, List.copyOf(rest), words);
    }

    /** Returns the number of positional arguments. */
    public int count() {
        return words.size();
    }

    /** Returns the positional argument at the given index. */
    public String word(int index) {
        return words.get(index);
    }

    /**
     * Fails the command unless the number of positional arguments is within the given inclusive bounds.
     *
     * @param message the error message to print on failure
     */
    public void expect(int min, int max, String message) {
        if (count() < min || count() > max) {
            throw ExitException.badArguments(message);
        }
    }
}
