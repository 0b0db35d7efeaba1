package dev.quoin.transport.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.quoin.embedded.QuoinServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests v2 files and directories on a running member. Each test uses its own directory. */
class V2KeysTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static QuoinServer server;

    @BeforeAll
    static void start() {
        server = QuoinServer.builder()
                .flags("--transport=grpc,http,v2", "--v2-max-large-responses=16MiB")
                .start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpRequest request(String method, String path, String form) {
        return HttpRequest.newBuilder(server.clientUrl().resolve("/v2/keys" + path))
                .header("content-type", "application/x-www-form-urlencoded")
                .method(method, BodyPublishers.ofString(form))
                .timeout(Duration.ofMinutes(1))
                .build();
    }

    private static JsonObject send(String method, String path, String form) throws IOException, InterruptedException {
        return json(CLIENT.send(request(method, path, form), BodyHandlers.ofString()));
    }

    private static JsonObject json(HttpResponse<String> response) {
        return JsonParser.parseString(response.body()).getAsJsonObject();
    }

    private static JsonObject v3(String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(server.clientUrl().resolve("/v3/" + path))
                .POST(BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        HttpResponse<String> response = CLIENT.send(request, BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return json(response);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /** Returns the ID of a node's lease, or 0. */
    private static long lease(String path) throws IOException, InterruptedException {
        JsonObject range = v3("kv/range", "{'key':'" + base64("/_v2/keys" + path) + "'}");
        JsonObject stored = range.getAsJsonArray("kvs").get(0).getAsJsonObject();
        return stored.has("lease") ? stored.get("lease").getAsLong() : 0;
    }

    /** Ends a node's TTL without waiting for it. */
    private static void expire(String path) throws IOException, InterruptedException {
        v3("lease/revoke", "{'ID':'" + lease(path) + "'}");
    }

    private static long modified(JsonObject response) {
        return response.getAsJsonObject("node").get("modifiedIndex").getAsLong();
    }

    private static String value(JsonObject response) {
        return response.getAsJsonObject("node").get("value").getAsString();
    }

    @Test
    void refusesPathsWhoseAncestorsWouldFillTheHeap() throws Exception {
        assertThat(send("GET", "/a".repeat(32_000), "").toString()).contains("more than 120 segments");
        assertThat(send("GET", "/" + "a".repeat(60_000) + "/b".repeat(100), "").toString())
                .contains("too many requests");
    }

    @Test
    @Tag("full")
    void refusesListingAboveTheBudgetButReportsItsDeletion() throws Exception {
        String value = "v".repeat(200_000);
        for (int i = 0; i < 60; i++) {
            send("PUT", "/large/" + i, "value=" + value);
        }
        HttpResponse<String> refusal =
                CLIENT.send(request("GET", "/large?recursive=true", ""), BodyHandlers.ofString());
        assertThat(refusal.statusCode()).isEqualTo(429);
        assertThat(json(refusal).get("message").getAsString()).contains("--v2-max-large-responses");
        assertThat(value(send("GET", "/large/7", ""))).isEqualTo(value);

        long deleted = send("DELETE", "/large?recursive=true", "")
                .getAsJsonObject("node")
                .get("modifiedIndex")
                .getAsLong();
        JsonObject event = send("GET", "/large?wait=true&recursive=true&waitIndex=" + deleted, "");
        assertThat(event.get("action").getAsString()).isEqualTo("delete");
        assertThat(event.getAsJsonObject("node").get("key").getAsString()).isEqualTo("/large");
    }

    @Test
    void aFileIsWrittenComparedAndDeleted() throws Exception {
        assertThat(send("PUT", "/file/a", "value=one").get("action").getAsString())
                .isEqualTo("set");
        JsonObject swapped = send("PUT", "/file/a?prevValue=one", "value=two");
        assertThat(swapped.get("action").getAsString()).isEqualTo("compareAndSwap");
        assertThat(swapped.getAsJsonObject("prevNode").get("value").getAsString())
                .isEqualTo("one");
        assertThat(value(send("GET", "/file/a", ""))).isEqualTo("two");
        assertThat(send("DELETE", "/file/a?prevValue=two", "").get("action").getAsString())
                .isEqualTo("compareAndDelete");
        assertThat(send("GET", "/file/a", "").get("errorCode").getAsInt()).isEqualTo(100);
    }

    /** The error codes must match etcd's, because clients distinguish errors by them. */
    @ParameterizedTest
    @CsvSource({
        "GET, /none, '', 100",
        "PUT, /file?prevValue=other, value=x, 101",
        "PUT, /dir, value=x, 102",
        "PUT, /file/below, value=x, 104",
        "PUT, /file?prevExist=false, value=x, 105",
        "DELETE, /, '', 107",
        "DELETE, /dir?dir=true, '', 108",
        "PUT, /file, prevValue=, 201",
        "PUT, /file, ttl=soon, 202",
        "PUT, /file, prevIndex=x, 203",
        "PUT, /file, wait=true, 209",
        "PUT, /file, refresh=true&ttl=9&value=x, 211",
        "PUT, /file, refresh=true, 212",
    })
    void usesEtcdErrorCodes(String method, String path, String form, int code) throws Exception {
        send("PUT", "/errors/file", "value=1");
        send("PUT", "/errors/dir/in", "value=1");
        String below = path.equals("/none") || path.length() > 1 ? "/errors" + path : path;
        assertThat(send(method, below, form).get("errorCode").getAsInt()).isEqualTo(code);
    }

    @Test
    void listsDirectoryWithoutHiddenNodes() throws Exception {
        send("PUT", "/list/b", "value=1");
        send("PUT", "/list/a/deep", "value=1");
        send("PUT", "/list/_hidden", "value=1");
        JsonObject directory = send("GET", "/list?sorted=true", "").getAsJsonObject("node");
        assertThat(directory.getAsJsonArray("nodes"))
                .extracting(node -> node.getAsJsonObject().get("key").getAsString())
                .containsExactly("/list/a", "/list/b");
    }

    @Test
    void listsInOrderKeysInCreationOrder() throws Exception {
        String first = send("POST", "/queue", "value=1")
                .getAsJsonObject("node")
                .get("key")
                .getAsString();
        String second = send("POST", "/queue", "value=2")
                .getAsJsonObject("node")
                .get("key")
                .getAsString();
        assertThat(first).startsWith("/queue/").isLessThan(second);
    }

    @Test
    void concurrentPostsAllSucceed() throws Exception {
        Callable<JsonObject> post = () -> send("POST", "/contended", "value=1");
        try (ExecutorService clients = Executors.newFixedThreadPool(4)) {
            for (Future<JsonObject> response : clients.invokeAll(Collections.nCopies(80, post))) {
                assertThat(response.get().toString()).doesNotContain("errorCode");
            }
        }
        JsonObject queue = send("GET", "/contended", "").getAsJsonObject("node");
        assertThat(queue.getAsJsonArray("nodes")).hasSize(80);
    }

    @Test
    void watchReturnsNextChange() throws Exception {
        long index = send("PUT", "/watched", "value=1")
                .getAsJsonObject("node")
                .get("modifiedIndex")
                .getAsLong();
        CompletableFuture<HttpResponse<String>> next = CLIENT.sendAsync(
                request("GET", "/watched?wait=true&waitIndex=" + (index + 1), ""), BodyHandlers.ofString());
        send("PUT", "/watched", "value=2");
        assertThat(value(json(next.get()))).isEqualTo("2");
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 1", "false, 200000"})
    void waitingWatchSendsHeadersFirst(boolean fromIndex, int size) throws Exception {
        long index = modified(send("PUT", "/headers/other", "value=1"));
        String path = "/headers/key?wait=true" + (fromIndex ? "&waitIndex=" + index : "");
        HttpResponse<InputStream> watch = CLIENT.send(request("GET", path, ""), BodyHandlers.ofInputStream());
        try (InputStream body = watch.body()) {
            assertThat(watch.statusCode()).isEqualTo(200);
            assertThat(watch.headers().firstValue("X-Etcd-Index")).hasValue(Long.toString(index));
            JsonObject written = send("PUT", "/headers/key", "value=" + "v".repeat(size));
            String event = new String(body.readAllBytes(), UTF_8);
            assertThat(JsonParser.parseString(event)).isEqualTo(written);
        }
    }

    @Test
    void watchReportsDeletionAtCompactedIndexAndRefusesEarlierIndex() throws Exception {
        send("PUT", "/compacted", "value=1");
        long index = modified(send("DELETE", "/compacted", ""));
        v3("kv/compaction", "{'revision':" + index + "}");
        String watch = "/compacted?wait=true&waitIndex=";
        assertThat(modified(send("GET", watch + index, ""))).isEqualTo(index);
        HttpResponse<String> refused = CLIENT.send(request("GET", watch + (index - 1), ""), BodyHandlers.ofString());
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(json(refused).get("errorCode").getAsInt()).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({"/renewed, 9000", "/permanent, ''"})
    void keyKeepsExpiryAndIndexWhenDirectoryIsRenewed(String directory, String ttl) throws Exception {
        String key = directory + "/sub/key";
        send("PUT", directory, "dir=true&ttl=1000");
        JsonObject written = send("PUT", key, "value=1&ttl=3000").getAsJsonObject("node");
        send("PUT", directory, "dir=true&prevExist=true&ttl=2000");
        assertThat(lease(key)).isEqualTo(lease(directory));

        send("PUT", directory, "dir=true&prevExist=true&ttl=" + ttl);
        JsonObject read = send("GET", key, "").getAsJsonObject("node");
        for (String field : List.of("expiration", "modifiedIndex", "createdIndex")) {
            assertThat(read.get(field)).as(field).isNotNull().isEqualTo(written.get(field));
        }
        JsonObject granted = v3("lease/timetolive", "{'ID':'" + lease(key) + "'}");
        assertThat(granted.get("grantedTTL").getAsLong()).isBetween(2001L, 3000L);
        expire(key);
        assertThat(send("GET", directory + "/sub", "").toString()).doesNotContain(key, "errorCode");
    }

    @Test
    void keyExpiresWithDirectoryWhoseTtlWasShortened() throws Exception {
        send("PUT", "/shortened", "dir=true&ttl=9000");
        send("PUT", "/shortened/sub", "dir=true");
        send("PUT", "/shortened/sub/key", "value=1&ttl=3000");
        assertThat(lease("/shortened/sub/key")).isNotEqualTo(lease("/shortened"));
        send("PUT", "/shortened", "dir=true&prevExist=true&ttl=1000");
        expire("/shortened");
        assertThat(send("GET", "/shortened/sub/key", "").toString()).contains("Key not found");
        send("PUT", "/shortened/sub", "dir=true");
        assertThat(send("GET", "/shortened/sub", "").toString()).doesNotContain("/sub/key", "errorCode");
    }

    @Test
    void keyExpiresWithItsDirectoryAfterGrandparentIsRenewed() throws Exception {
        send("PUT", "/nested", "dir=true&ttl=3000");
        send("PUT", "/nested/sub", "dir=true&ttl=1000");
        send("PUT", "/nested/sub/key", "value=1");
        send("PUT", "/nested", "dir=true&prevExist=true&ttl=9000");
        assertThat(lease("/nested/sub/key")).isEqualTo(lease("/nested/sub")).isNotEqualTo(lease("/nested"));
    }

    @ParameterizedTest
    @CsvSource({"/explicit, PUT, '', dir=true", "/implicit, PUT, /key, prevExist=false", "/posted, POST, '', value=1"})
    void keyOfExpiredDirectoryDoesNotReappear(String directory, String method, String name, String form)
            throws Exception {
        send("PUT", directory, "dir=true&ttl=3000");
        send("PUT", directory + "/key", "value=stale&ttl=1000");
        expire(directory);
        assertThat(send(method, directory + name, form).toString()).doesNotContain("errorCode");
        assertThat(send("GET", directory, "").toString()).doesNotContain("stale", "errorCode");
    }

    @Test
    void deletesOrphansOnlyWhenTheirDirectoryIsCreated() throws Exception {
        send("PUT", "/orphans", "dir=true&ttl=3000");
        for (int i = 0; i < 101; i++) {
            send("PUT", "/orphans/" + i, "value=stale&ttl=1000");
        }
        expire("/orphans");
        assertThat(send("PUT", "/orphans/0", "prevExist=true").toString()).contains("errorCode");
        assertThat(lease("/orphans/0")).isNotZero();
        send("PUT", "/orphans", "dir=true");
        assertThat(send("GET", "/orphans", "").toString()).doesNotContain("stale", "errorCode");
    }

    @Test
    void doesNotOverwriteKeyWithoutHeader() throws Exception {
        send("PUT", "/foreign/key", "value=1");
        v3("kv/put", "{'key':'" + base64("/_v2/keys/foreign") + "'}");
        assertThat(send("PUT", "/foreign", "value=1").toString()).contains("without a v2 header");
        assertThat(send("PUT", "/foreign/key", "value=2").toString()).contains("without a v2 header");
    }

    @Test
    void contendedWritesAllSucceedWithOneLeaseEach() throws Exception {
        send("PUT", "/hot", "value=1&ttl=9000");
        int before = v3("lease/leases", "{}").getAsJsonArray("leases").size();
        Callable<JsonObject> update = () -> send("PUT", "/hot", "value=1&ttl=9000&prevExist=true");
        try (ExecutorService clients = Executors.newFixedThreadPool(32)) {
            for (Future<JsonObject> response : clients.invokeAll(Collections.nCopies(64, update))) {
                assertThat(response.get().toString()).doesNotContain("errorCode");
            }
        }
        assertThat(v3("lease/leases", "{}").getAsJsonArray("leases")).hasSize(before + 64);
    }
}
