package dev.quoin.tools;

import dev.quoin.tools.check.CheckCommand;
import dev.quoin.tools.project.NewCommand;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The entry point of {@code quoin-tools new} and {@code quoin-tools check}. */
@Command(name = "quoin-tools")
public final class Main {
    private static final int MISUSED = 2;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Prints this help.")
    boolean help;

    private Main() {}

    /** Runs a command. The launcher passes the locations of both archives as system properties. */
    public static void main(String[] arguments) {
        Path tools = Path.of(System.getProperty("quoin.tools", ""));
        Path server = Path.of(System.getProperty("quoin.home", ""));
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        System.exit(new CommandLine(new Main())
                .addSubcommand(new NewCommand(tools, System.getProperty("quoin.published", ""), out))
                .addSubcommand(new CheckCommand(server, out))
                .setParameterExceptionHandler((e, _) -> refuse(e.getMessage()))
                .setExecutionExceptionHandler(
                        (e, _, _) -> refuse(e instanceof IllegalArgumentException ? e.getMessage() : e.toString()))
                .execute(arguments));
    }

    private static int refuse(@Nullable String message) {
        System.err.println("quoin-tools: " + message);
        return MISUSED;
    }
}
