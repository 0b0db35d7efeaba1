package dev.quoin.tests.deployment;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs members, each defined only by a command line and environment variables. */
class RunningMembers implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Path programs;
    private final List<BackgroundCommand> running = new ArrayList<>();
    private final HttpClient client = HttpClient.newHttpClient();

    /** @param programs the directory to search first for executables */
    RunningMembers(Path programs) {
        this.programs = programs;
    }

    BackgroundCommand start(List<String> words, Map<String, String> variables) {
        Command command = command(words);
        variables.forEach(command::with);
        running.add(command.background());
        return running.getLast();
    }

    /** Creates a command that looks for its executable in the image first, and then on the host. */
    Command command(List<String> words) {
        List<String> whole = new ArrayList<>(words);
        Path program = programs.resolve(words.getFirst());
        if (Files.exists(program)) {
            whole.set(0, program.toString());
        }
        return new Command(whole).with("PATH", programs + ":" + System.getenv("PATH"));
    }

    /** Returns a member's command line as other processes see it, separated by spaces. */
    String commandLine(int member) throws IOException {
        return Files.readString(Path.of("/proc/" + running.get(member).pid() + "/cmdline"))
                .replace('\0', ' ');
    }

    /** Polls an HTTP endpoint until it returns 200. */
    void awaitOk(int port, String path) throws InterruptedException {
        URI page = URI.create("http://127.0.0.1:" + port + path);
        long end = System.nanoTime() + TIMEOUT.toNanos();
        String last = "";
        while (System.nanoTime() - end < 0) {
            try {
                HttpResponse<String> response =
                        client.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString());
                last = response.statusCode() + " " + response.body();
                if (response.statusCode() == 200) {
                    return;
                }
            } catch (IOException e) {
                last = String.valueOf(e.getMessage());
            }
            Thread.sleep(PAUSE);
        }
        throw new AssertionError(page + " is not ready; last response: " + last + "\n"
                + running.stream()
                        .map(member -> String.join("\n", member.errors().soFar()))
                        .toList());
    }

    @Override
    public void close() {
        running.forEach(BackgroundCommand::close);
        client.close();
    }
}
