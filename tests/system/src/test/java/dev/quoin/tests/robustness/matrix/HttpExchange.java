package dev.quoin.tests.robustness.matrix;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/** A request to the JSON gateway or the v2 API. */
final class HttpExchange extends Exchange {
    private static final Set<String> ERROR_FIELDS = Set.of("message", "cause", "cancel_reason");

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String counted;
    private String error = "";

    HttpExchange(int port, String verb, String path, String body, String counted, int count) {
        super(count);
        this.counted = counted;
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(verb, HttpRequest.BodyPublishers.ofString(body))
                .header(
                        "Content-Type",
                        path.startsWith("/v2") ? "application/x-www-form-urlencoded" : "application/json")
                .build();
        Thread.startVirtualThread(() -> run(request));
    }

    static JsonElement json(Object value) {
        return switch (value) {
            case Message message -> {
                JsonObject object = new JsonObject();
                message.getAllFields().forEach((field, content) -> object.add(field.getName(), json(content)));
                yield object;
            }
            case List<?> elements -> {
                JsonArray array = new JsonArray();
                elements.forEach(element -> array.add(json(element)));
                yield array;
            }
            case ByteString bytes -> new JsonPrimitive(Base64.getEncoder().encodeToString(bytes.toByteArray()));
            case Boolean bool -> new JsonPrimitive(bool);
            default -> new JsonPrimitive(value.toString());
        };
    }

    private void run(HttpRequest request) {
        try (InputStream body =
                client.send(request, HttpResponse.BodyHandlers.ofInputStream()).body()) {
            begun.complete(null);
            JsonReader in = new JsonReader(new InputStreamReader(body, ISO_8859_1));
            in.setStrictness(Strictness.LENIENT);
            while (!ended.isDone() && in.peek() != JsonToken.END_DOCUMENT) {
                int items = count(in);
                if (!error.isEmpty()) {
                    ended(error);
                }
                received(items);
            }
            finished();
        } catch (IOException | InterruptedException | RuntimeException e) {
            ended(e.toString());
        }
    }

    /** Reads one value, and returns the number of counted items in it. */
    private int count(JsonReader in) throws IOException {
        int count = 0;
        switch (in.peek()) {
            case BEGIN_ARRAY -> {
                in.beginArray();
                while (in.hasNext()) {
                    count += count(in);
                }
                in.endArray();
            }
            case BEGIN_OBJECT -> {
                in.beginObject();
                while (in.hasNext()) {
                    count += countField(in.nextName(), in);
                }
                in.endObject();
            }
            default -> in.skipValue();
        }
        return count;
    }

    private int countField(String name, JsonReader in) throws IOException {
        if (ERROR_FIELDS.contains(name)) {
            error += in.nextString() + " ";
            return 0;
        } else if (!name.equals(counted)) {
            return count(in);
        } else if (in.peek() != JsonToken.BEGIN_ARRAY) {
            in.skipValue();
            return 1;
        }
        int elements = 0;
        for (in.beginArray(); in.hasNext(); elements++) {
            in.skipValue();
        }
        in.endArray();
        return elements;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
