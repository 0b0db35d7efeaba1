package dev.quoin.ctl.run;

import dev.quoin.api.internal.CallerEnvironment;
import dev.quoin.cli.text.GoQuote;
import dev.quoin.cli.text.Raw;
import java.io.IOException;
import java.util.List;
import java.util.Map;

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
        ProcessBuilder builder =
                CallerEnvironment.restore(new ProcessBuilder(command.stream().map(Raw::text).toList()));
        variables.forEach((name, value) -> builder.environment().put(name, Raw.text(value)));
        builder.redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        try {
            int code = builder.start().waitFor();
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
}
