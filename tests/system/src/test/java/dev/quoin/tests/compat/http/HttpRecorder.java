package dev.quoin.tests.compat.http;

import dev.quoin.tests.compat.script.Observation;
import dev.quoin.tests.harness.Ports;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Sends HTTP requests and records the status, headers and body of each response, masking values that vary between runs.
 */
final class HttpRecorder implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Matches IDs, terms, log indexes and sizes. */
    private static final Pattern DIFFERS = Pattern.compile(
            "\"(cluster_id|member_id|raft_term|leader|raftIndex|raftTerm|raftAppliedIndex|dbSize[A-Za-z]*)\":\"[0-9]+\"");

    /**
     * Matches the hash of the whole store. This hash differs between the servers, because Quoin and etcd have different
     * storage formats.
     */
    private static final Pattern STORE_HASH = Pattern.compile("\"hash\":[0-9]+}");

    private static final Pattern PATCH_LEVEL = Pattern.compile("(\"(?:version|etcdserver)\":\"3\\.[0-9]+)\\.[0-9]+");
    private static final Pattern SPACE = Pattern.compile("([\"}\\]0-9el][,:]) (?=[\"{\\[0-9tf-])");
    private static final Pattern MEMBER = Pattern.compile("\\{\"ID\":\"[0-9]{6,}\"");
    private static final List<String> UNIMPORTANT = List.of("date", "content-length");

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();
    private final Ports ports;
    private final List<Observation> seen = new ArrayList<>();

    HttpRecorder(Ports ports) {
        this.ports = ports;
    }

    List<Observation> observations() {
        return seen;
    }

    /** Calls a gateway method. */
    void call(String path, String json) {
        note("POST /v3/" + path + " " + json, request("/v3/" + path, "POST", json));
    }

    /** Sends invalid JSON. Only the status and the error code are compared, because the messages differ by server. */
    void badJson(String path, String json) {
        List<String> lines = new ArrayList<>(request("/v3/" + path, "POST", json));
        lines.replaceAll(line -> line.replaceAll("\"message\":\".*\"", "\"message\":..."));
        note("POST /v3/" + path + " " + json, lines);
    }

    /** Sends a request without a body to any path, and records the response. */
    void ask(String method, String path, String... headers) {
        note(method + " " + path + " " + String.join(" ", headers), request(path, method, "", headers));
    }

    private List<String> request(String path, String method, String body, String... headers) {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(ports.clientUrl() + path))
                    .timeout(TIMEOUT)
                    .method(
                            method,
                            body.isEmpty()
                                    ? HttpRequest.BodyPublishers.noBody()
                                    : HttpRequest.BodyPublishers.ofString(body));
            if (headers.length > 0) {
                request.headers(headers);
            }
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            List<String> lines = head(response);
            lines.add(plain(response.body()));
            return lines;
        } catch (IOException e) {
            throw new AssertionError(method + " " + path + ": " + e, e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<String> head(HttpResponse<?> response) {
        List<String> lines = new ArrayList<>(List.of(Integer.toString(response.statusCode())));
        new TreeMap<>(response.headers().map()).forEach((name, values) -> {
            if (!UNIMPORTANT.contains(name)) {
                lines.add(name + ": " + String.join(", ", values));
            }
        });
        return lines;
    }

    /** Records the first {@code count} lines of a streaming response, then closes it. */
    void stream(String path, String json, int count) {
        List<String> lines = new ArrayList<>();
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(ports.clientUrl() + "/v3/" + path))
                    .timeout(TIMEOUT)
                    .POST(HttpRequest.BodyPublishers.ofString(json))
                    .build();
            HttpResponse<java.io.InputStream> response =
                    client.send(request, HttpResponse.BodyHandlers.ofInputStream());
            lines.addAll(head(response));
            try (BufferedReader body =
                    new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
                for (int i = 0; i < count; i++) {
                    lines.add(plain(String.valueOf(body.readLine())));
                }
            }
        } catch (IOException e) {
            throw new AssertionError(path + ": " + e, e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        note("POST /v3/" + path + " " + json, lines);
    }

    /** Records the first HTTP chunk of a streaming response, and the chunk that an action causes. */
    void chunks(String path, String json, Runnable action) {
        try (Socket socket = new Socket(URI.create(ports.clientUrl()).getHost(), ports.client())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            String request = "POST /v3/%s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s"
                    .formatted(path, json.length(), json);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
            String status =
                    in.lines().takeWhile(line -> !line.isEmpty()).toList().getFirst();
            String first = chunk(in);
            action.run();
            note("chunks of POST /v3/" + path + " " + json, List.of(status, first, chunk(in)));
        } catch (IOException e) {
            throw new AssertionError(path + ": " + e, e);
        }
    }

    /** Summarizes the next chunk. Skips a lone line break, which etcd sends after a message of more than 2 KiB. */
    private static String chunk(BufferedReader in) throws IOException {
        CharBuffer bytes = CharBuffer.allocate(Integer.parseInt(in.readLine(), 16));
        while (bytes.hasRemaining()) {
            if (in.read(bytes) < 0) {
                throw new EOFException("the response ends inside a chunk");
            }
        }
        if (!"".equals(in.readLine())) {
            throw new IOException("a chunk exceeds its announced length");
        }
        String text = plain(bytes.flip().toString().strip());
        return text.isEmpty()
                ? chunk(in)
                : "%.200s (%d bytes, hash %x)".formatted(text, text.length(), text.hashCode());
    }

    private static String plain(String body) {
        String ids = DIFFERS.matcher(PATCH_LEVEL.matcher(compact(body)).replaceAll("$1"))
                .replaceAll("\"$1\":N");
        return STORE_HASH.matcher(MEMBER.matcher(ids).replaceAll("{\"ID\":N")).replaceAll("\"hash\":N}");
    }

    /**
     * Removes spaces after commas and colons. In some builds, Go's JSON library adds these spaces on purpose, so that
     * clients do not rely on its exact format.
     */
    private static String compact(String json) {
        return json.startsWith("{") ? SPACE.matcher(json).replaceAll("$1") : json;
    }

    private void note(String title, List<String> lines) {
        seen.add(new Observation(title, List.copyOf(lines)));
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
