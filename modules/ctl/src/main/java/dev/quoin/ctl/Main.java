package dev.quoin.ctl;

import dev.quoin.cli.command.CommandLine;
import dev.quoin.cli.print.StandardOutput;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Signals;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.logging.LogManager;

/** The entry point of {@code quoinctl}. */
public final class Main {
    private Main() {}

    public static void main(String[] words) {
        Signals.useDefaults();
        // Output consists of byte strings, in which each character stands for one byte. ISO-8859-1 writes those bytes
        // unchanged.
        System.setOut(new PrintStream(
                new BufferedOutputStream(new StandardOutput(isEtcdCommand(words))),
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
        String program = program();
        return new CommandLine(Commands.root(program), program, System.out, System.err).execute(RawArguments.of(words));
    }

    private static String program() {
        return System.getProperty("quoin.ctl.name", "quoinctl");
    }

    /** Returns true if the tool was invoked as etcdctl, for a command that etcdctl has. */
    private static boolean isEtcdCommand(String... words) {
        return program().equals("etcdctl")
                && !CommandLine.group(Commands.root("etcdctl"), List.of(words)).equals(Groups.OVERVIEW);
    }
}
