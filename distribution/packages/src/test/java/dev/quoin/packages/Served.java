package dev.quoin.packages;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node that runs on a port of its own choice, and is asked in JSON. */
final class Served implements AutoCloseable {
    private static final Pattern SERVING = Pattern.compile("\"serving client traffic.*\"address\":\"([^\"]+)\"");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** A command prints this line when all is prepared and the launcher comes next. */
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

    /** Asks whether it is healthy, and returns the time from exec to the answer. */
    Duration firstAnswer() throws IOException, InterruptedException {
        ask("/health", "");
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** Starts a node whose command line ends with what is added here. */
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

    /** Posts JSON, or gets a page where there is none. */
    String ask(String path, String json) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(address.resolve(path)).timeout(PATIENCE);
        if (!json.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(json));
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    String address() {
        return address.getAuthority();
    }

    @Override
    public void close() throws InterruptedException {
        // Unlike the process itself, its handle leaves the log readable to the end.
        process.toHandle().destroy();
        process.waitFor();
    }
}
