package dev.quoin.cli.completion;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.text.GoQuote;
import java.io.PrintStream;

/** The {@code completion} command, which prints a shell completion script. */
public final class CompletionCommand {
    private CompletionCommand() {}

    /**
     * Creates the completion command for a command tree.
     *
     * @param program the name that the shell invokes the tool with
     * @param files whether the tool's arguments are file names, which the shell completes itself
     */
    public static Command command(Command root, String program, boolean files, PrintStream out) {
        return new Command("completion", "[bash|zsh|fish|powershell]", "Prints a completion script for a shell")
                .describe("""
                        Prints a completion script for a shell. To use it in this session:

                          bash         source <(PROGRAM completion bash)
                          zsh          source <(PROGRAM completion zsh)
                          fish         PROGRAM completion fish | source
                          powershell   PROGRAM completion powershell | Out-String | Invoke-Expression

                        To use it in every session, write the script to the shell's completion directory.
                        """.replace("PROGRAM", program))
                .does(arguments -> {
                    if (arguments.count() != 1) {
                        throw ExitException.withUsage("accepts 1 arg(s), received " + arguments.count());
                    }
                    Scripts scripts = new Scripts(root, program, files);
                    String shell = arguments.word(0);
                    out.print(
                            switch (shell) {
                                case "bash" -> scripts.bash();
                                case "zsh" -> scripts.zsh();
                                case "fish" -> scripts.fish();
                                case "powershell" -> scripts.powershell();
                                default ->
                                    throw ExitException.withUsage("invalid argument " + GoQuote.quote(shell) + " for "
                                            + GoQuote.quote(program + " completion"));
                            });
                });
    }
}
