package dev.quoin.server.tool;

import dev.quoin.cli.command.Action;
import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Help;
import dev.quoin.cli.command.ParseException;
import dev.quoin.cli.text.Raw;
import dev.quoin.server.config.UsageException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A tool's arguments, as strings and paths. An invalid command line produces a one-line error with the usage. */
public record ToolArguments(Arguments read) {

    /** Reads a command line. */
    public static ToolArguments read(Command root, String program, List<String> words) {
        try {
            Arguments read = Arguments.read(
                    root, program, words.stream().map(Raw::ofText).toList());
            ToolArguments given = new ToolArguments(read);
            // Scripts for etcdutl rely on the last value.
            read.flags().replaced().stream()
                    .filter(_ -> !program.equals("etcdutl"))
                    .findFirst()
                    .ifPresent(flag -> {
                        throw given.wrong("--" + flag + " may be given only once");
                    });
            return read.command().action() == null ? given.upTo(0) : given;
        } catch (ParseException e) {
            throw new UsageException(
                    Raw.text(String.valueOf(e.getMessage())) + "; " + Usage.line(program, e.command()));
        }
    }

    /**
     * Runs the command.
     *
     * @param out receives the help text
     * @throws UsageException if the command requires a subcommand
     */
    public void run(PrintStream out) {
        Action action = read.command().action();
        if (on("help")) {
            out.print(Help.full(read.program(), read.command()));
        } else if (action == null) {
            throw new UsageException(Usage.line(read.program(), read.command()));
        } else {
            action.run(read);
        }
    }

    /** Rejects more than the given number of positional arguments. */
    public ToolArguments upTo(int words) {
        if (read.count() > words) {
            throw wrong("unknown argument \"" + Raw.text(read.word(words)) + "\"");
        }
        return this;
    }

    private UsageException wrong(String what) {
        return new UsageException(what + "; " + Usage.line(read.program(), read.command()));
    }

    /** The value of a flag. */
    public String text(String flag) {
        return Raw.text(read.flags().text(flag));
    }

    /** Returns the values of a multi-valued flag. */
    public List<String> texts(String flag) {
        return read.flags().texts(flag).stream().map(Raw::text).toList();
    }

    /** Returns the value of a numeric flag. */
    public long number(String flag) {
        return read.flags().number(flag);
    }

    /** Returns true if a switch is on. */
    public boolean on(String flag) {
        return read.flags().on(flag);
    }

    /** The file that a flag names, or null. */
    public @Nullable Path path(String flag) {
        String text = text(flag);
        return text.isEmpty() ? null : Path.of(text);
    }

    /** Fails if the flag is missing. */
    public void require(String flag) {
        if (text(flag).isEmpty()) {
            throw wrong("--" + flag + " must be given");
        }
    }

    /** Returns the path that a flag names. Fails if the flag is missing. */
    public Path required(String flag) {
        require(flag);
        return Path.of(text(flag));
    }

    /** Returns the FILE argument. Fails if it is missing. */
    public Path file() {
        if (read.count() == 0) {
            throw wrong("FILE must be given");
        }
        return Path.of(Raw.text(read.word(0)));
    }

    /** Returns the only file argument. Fails with the given message unless there is exactly one. */
    public Path only(String otherwise) {
        read.expect(1, 1, otherwise);
        return file();
    }
}
