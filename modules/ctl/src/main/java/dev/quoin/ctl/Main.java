package dev.quoin.ctl;

import dev.quoin.cli.command.CommandLine;
import dev.quoin.ctl.client.Client;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.logging.LogManager;

/** The entry point of {@code quoinctl}. */
public final class Main {
    private Main() {}

    public static void main(String[] words) {
        // Output consists of byte strings, in which each character stands for one byte. ISO-8859-1 writes those bytes
        // unchanged.
        System.setOut(new PrintStream(
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)),
                false,
                StandardCharsets.ISO_8859_1));
        System.setErr(new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.ISO_8859_1));
        // Disable library logging. The tool reports errors itself.
        LogManager.getLogManager().reset();
        int code = run(words);
        System.out.flush();
        Client.stopAll();
        Runtime.getRuntime().halt(code);
    }

    /** Runs one command line, and returns its exit code. */
    public static int run(String... words) {
        String program = System.getProperty("quoin.ctl.name", "quoinctl");
        return new CommandLine(Commands.root(program), program, System.out, System.err).execute(RawArguments.of(words));
    }
}
