package dev.quoin.ctl.run;

import dev.quoin.api.internal.CallerEnvironment;
import dev.quoin.cli.text.GoQuote;
import dev.quoin.ctl.text.NativeText;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs subprocesses, which inherit standard output and standard error. */
public final class Processes {
    private Processes() {}

    /**
     * The result of a subprocess.
     *
     * @param code the exit code, or -1 if the subprocess could not be started
     * @param failure the error in Go's wording, or empty on success
     */
    public record Ended(int code, String failure) {}

    /**
     * Runs a subprocess with extra environment variables and waits for it to exit. As in etcdctl, the subprocess gets
     * an empty standard input.
     */
    public static Ended run(List<String> command, Map<String, String> variables) {
        System.out.flush();
        try {
            int code = start(command, variables).waitFor();
            return new Ended(code, code == 0 ? "" : code > 128 ? "signal: " + (code - 128) : "exit status " + code);
        } catch (IOException e) {
            String name = GoQuote.quote(command.getFirst());
            boolean path = command.getFirst().contains("/");
            return new Ended(
                    -1,
                    path
                            ? "fork/exec " + command.getFirst() + ": no such file or directory"
                            : "exec: " + name + ": executable file not found in $PATH");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Ended(-1, "interrupted");
        }
    }

    private static Process start(List<String> command, Map<String, String> variables) throws IOException {
        ProcessBuilder builder = CallerEnvironment.restore(new ProcessBuilder())
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        if (Stream.concat(command.stream(), variables.values().stream()).allMatch(NativeText::isValid)) {
            variables.forEach((name, value) -> builder.environment().put(name, NativeText.of(value)));
            return builder.command(command.stream().map(NativeText::of).toList())
                    .redirectInput(new File("/dev/null"))
                    .start();
        }
        // The JVM would replace some bytes, so a shell reads them from a pipe and then becomes the command.
        StringBuilder script = new StringBuilder();
        variables.forEach((name, value) ->
                script.append("export ").append(quoted(name + "=" + value)).append('\n'));
        script.append(
                command.stream().map(Processes::quoted).collect(Collectors.joining(" ", "exec ", " </dev/null\n")));
        Process shell = builder.command("/bin/sh").start();
        try (OutputStream input = shell.getOutputStream()) {
            input.write(script.toString().getBytes(StandardCharsets.ISO_8859_1));
        }
        return shell;
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
