package dev.quoin.tests.compat.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A running {@code application} program of {@code tests/clients}, whose README lists the commands. */
final class ClientApplication implements AutoCloseable {
    private final Process process;
    private final PrintStream commands;
    private final Path output;

    ClientApplication(ForeignClient client, List<String> arguments, Path output) throws IOException {
        this.output = output;
        this.process = client.application(arguments)
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        output.resolveSibling("errors").toFile()))
                .start();
        this.commands = new PrintStream(process.getOutputStream(), true, UTF_8);
    }

    void send(String command) {
        commands.println(command);
    }

    /** Returns the lines that the program has printed. */
    List<String> lines() throws IOException {
        return Files.readAllLines(output);
    }

    /** Returns everything that the program has printed, for a failure's message. */
    String transcript() throws IOException {
        return Files.readString(output) + Files.readString(output.resolveSibling("errors"));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
