package dev.quoin.tests.harness;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A command to run in the foreground or background. It does not inherit etcd or Quoin environment variables. */
public final class Command {

    /**
     * The JVM options for started commands. The default disables C2, because most test members run for only a few
     * seconds. In that time, C2 would use 1/6 of their CPU time for no gain. It also skips the early compilation of the
     * AOT cache's methods, which takes 1/5 of a start. {@code ./quoin test} clears the system property, so that long
     * runs use production settings.
     */
    private static final String JAVA_OPTIONS = System.getProperty(
            "quoin.tests.java", "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining");

    /** The number of CPUs that every member sees, or null for the machine's. */
    private static final Integer PROCESSORS = Integer.getInteger("quoin.tests.processors");

    private final List<String> words;
    private final Map<String, String> environment = new LinkedHashMap<>();

    public Command(List<String> words) {
        this.words = List.copyOf(words);
    }

    /** Returns a value for {@code QUOIN_JAVA_OPTS} that adds an option to the default options of tests. */
    public static String javaOptionsWith(String option) {
        return JAVA_OPTIONS + " " + option;
    }

    /** Adds an environment variable. */
    public Command with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /**
     * Returns this command set up to run as a non-root user, or empty if the tests run as root and cannot switch users.
     */
    public Optional<Command> unprivileged() {
        if (!"root".equals(System.getProperty("user.name"))) {
            return Optional.of(this);
        }
        List<String> nobody = List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");
        List<String> mayExecute = new ArrayList<>(nobody);
        mayExecute.addAll(List.of("test", "-x", words.getFirst()));
        try {
            if (new Command(mayExecute).run("", Duration.ofSeconds(10)).exitCode() != 0) {
                return Optional.empty();
            }
        } catch (UncheckedIOException e) {
            return Optional.empty();
        }
        return Optional.of(through(nobody));
    }

    /** Returns this command as the arguments of a wrapper, such as {@code nsenter}. */
    public Command through(List<String> wrapper) {
        List<String> all = new ArrayList<>(wrapper);
        all.addAll(words);
        Command command = new Command(all);
        environment.forEach(command::with);
        return command;
    }

    /**
     * Runs the command to completion.
     *
     * @param input the text for its standard input
     * @param timeout the timeout, after which the command is killed
     * @throws AssertionError on timeout
     */
    public CommandResult run(String input, Duration timeout) {
        Process process = start();
        CompletableFuture<byte[]> output = drain(process.getInputStream());
        CompletableFuture<byte[]> errors = drain(process.getErrorStream());
        write(process, input);
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(
                        "still running after " + timeout + ": " + this + "\n" + text(output) + text(errors));
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while running " + this, e);
        }
        return new CommandResult(process.exitValue(), output.join(), text(errors));
    }

    /** Starts the command and leaves it running. Its streams are open. */
    Process start() {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(words));
        builder.environment().keySet().removeIf(Command::aboutServers);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("QUOIN_JAVA_OPTS", JAVA_OPTIONS);
        builder.environment().putAll(environment);
        if (PROCESSORS != null) {
            builder.environment().merge("QUOIN_JAVA_OPTS", " -XX:ActiveProcessorCount=" + PROCESSORS, String::concat);
        }
        try {
            return ChildProcesses.watch(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the command in the background, with line-based input and output. */
    public BackgroundCommand background() {
        return new BackgroundCommand(toString(), start());
    }

    private static boolean aboutServers(String variable) {
        return variable.startsWith("ETCD") || variable.startsWith("QUOIN") || variable.startsWith("JAVA_TOOL");
    }

    /** Writes to standard input, and tolerates a command that exits without reading it. */
    private static void write(Process process, String input) {
        try (OutputStream stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // Broken pipe: the command has exited, and its exit code shows why.
        }
    }

    private static CompletableFuture<byte[]> drain(InputStream stream) {
        CompletableFuture<byte[]> all = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("drain").start(() -> {
            ByteArrayOutputStream copy = new ByteArrayOutputStream();
            try (stream) {
                stream.transferTo(copy);
                all.complete(copy.toByteArray());
            } catch (IOException e) {
                all.completeExceptionally(e);
            }
        });
        return all;
    }

    private static String text(CompletableFuture<byte[]> bytes) {
        return new String(bytes.join(), StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
