package dev.quoin.packages;

import java.io.BufferedReader;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A running node on an ephemeral port, accessed through the JSON API. */
final class Served implements AutoCloseable {
    private static final Pattern SERVING = Pattern.compile("\"serving client traffic.*\"address\":\"([^\"]+)\"");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** The line that a wrapper command prints just before it runs the launcher. */
    static final String PREPARED = "prepared";

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final Process process;
    private final URI address;
    private long begun;

    private Served(Process process, long begun) throws IOException {
        this.process = process;
        this.begun = begun;
        BufferedReader log = process.inputReader();
        address = URI.create("http://" + awaitAddress(log));
        Thread.ofVirtual().start(() -> log.lines().forEach(line -> {}));
    }

    /** Sends a health check and returns the time from exec to the response. */
    Duration firstAnswer() throws IOException, InterruptedException {
        ask("/health", "");
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** Appends the listener flags to a command and starts the node. */
    static Served start(List<String> command, String... more) throws IOException {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of(
                "--listen-client-urls=http://127.0.0.1:0",
                "--advertise-client-urls=http://127.0.0.1:2379",
                "--listen-peer-urls=http://127.0.0.1:0"));
        words.addAll(List.of(more));
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_") || name.startsWith("QUOIN_"));
        long begun = System.nanoTime();
        return new Served(builder.start(), begun);
    }

    private String awaitAddress(BufferedReader log) throws IOException {
        List<String> lines = new ArrayList<>();
        String line;
        while ((line = log.readLine()) != null) {
            if (line.equals(PREPARED)) {
                begun = System.nanoTime();
            }
            lines.add(line);
            Matcher serving = SERVING.matcher(line);
            if (serving.find()) {
                return serving.group(1);
            }
        }
        throw new AssertionError("the node exited before serving clients: " + lines);
    }

    /** Sends a POST with a JSON body, or a GET if the body is empty. */
    String ask(String path, String json) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(address.resolve(path)).timeout(PATIENCE);
        if (!json.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(json));
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** Returns true if the JVM has mapped an AOT cache, which it does only if the cache is valid. */
    boolean usesCache() throws IOException {
        return Files.readString(Path.of("/proc/" + process.pid() + "/maps")).contains(".aot\n");
    }

    String address() {
        return address.getAuthority();
    }

    @Override
    public void close() throws InterruptedException {
        // Stop it through the handle, because Process.destroy would close the log stream.
        process.toHandle().destroy();
        process.waitFor();
    }
}
