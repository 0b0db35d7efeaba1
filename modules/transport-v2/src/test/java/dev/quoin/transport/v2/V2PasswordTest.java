package dev.quoin.transport.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.quoin.embedded.QuoinServer;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class V2PasswordTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final String ROOT = "{'name':'root','password':'first'}";
    private static final String BASIC = "Basic " + base64("root:first");
    private static final String APP = "Basic " + base64("app:first");

    @AutoClose
    private final QuoinServer server = QuoinServer.builder()
            .flags("--transport=grpc,http,v2", "--bcrypt-cost=4")
            .start();

    private String send(String method, String path, String authorization, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.clientUrl().resolve(path));
        request.method(method, BodyPublishers.ofString(body.replace('\'', '"')));
        if (!authorization.isEmpty()) {
            request.header("authorization", authorization);
        }
        return CLIENT.send(request.build(), BodyHandlers.ofString()).body();
    }

    private JsonObject auth(String path, String token, String body) throws Exception {
        String response = send("POST", "/v3/auth/" + path, token, body);
        assertThat(response).contains("header");
        return JsonParser.parseString(response).getAsJsonObject();
    }

    /** Sets the password, which invalidates the user's tokens even if it stays the same. */
    private void setPassword(String password) throws Exception {
        String token = auth("authenticate", "", ROOT).get("token").getAsString();
        auth("user/changepw", token, ROOT.replace("first", password));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private void addUser(String name) throws Exception {
        auth("user/add", "", ROOT.replace("root", name));
        auth("role/add", "", "{'name':'" + name + "'}");
        auth("user/grant", "", "{'user':'" + name + "','role':'" + name + "'}");
    }

    private void grant(String type, String path) throws Exception {
        String key = "/_v2/keys" + path;
        String end = key.endsWith("/") ? key.substring(0, key.length() - 1) + "0" : key + "\0";
        String range = "'key':'" + base64(key) + "','range_end':'" + base64(end) + "'";
        auth("role/grant", "", "{'name':'app','perm':{'permType':'" + type + "'," + range + "}}");
    }

    private void assertAllowed(String user, String method, String target) throws Exception {
        assertThat(send(method, "/v2/keys" + target, user, "")).as(target).contains("modifiedIndex");
    }

    @Test
    void writesNeedNoPermissionToChangeOtherNodes() throws Exception {
        addUser("root");
        addUser("app");
        grant("READ", "/queue");
        grant("READWRITE", "/queue/");
        grant("READWRITE", "/explicit");
        grant("READWRITE", "/implicit");
        grant("READWRITE", "/implicit/key");
        grant("READWRITE", "/ttl");
        grant("READ", "/ttl/");
        grant("READWRITE", "/ttl/sub/key");
        auth("enable", "", "{}");

        assertAllowed(BASIC, "PUT", "/queue?dir=true");
        assertAllowed(APP, "POST", "/queue?value=1");
        assertAllowed(APP, "PUT", "/explicit?dir=true");
        assertAllowed(APP, "PUT", "/implicit/key?value=1");

        assertAllowed(BASIC, "PUT", "/ttl/sub?dir=true&ttl=3000");
        assertAllowed(APP, "PUT", "/ttl?dir=true&prevExist=true&ttl=1000");
        assertAllowed(APP, "PUT", "/ttl/sub/key?value=1");
        assertAllowed(APP, "PUT", "/ttl?dir=true&prevExist=true&ttl=9000");

        assertThat(send("POST", "/v2/keys/ttl?value=1", APP, "")).contains("Insufficient credentials");
    }

    @Test
    void validPasswordOutlastsInternalToken() throws Exception {
        addUser("root");
        auth("enable", "", "{}");
        assertThat(send("PUT", "/v2/keys/a?value=one", BASIC, "")).contains("one");
        setPassword("first");
        assertThat(send("PUT", "/v2/keys/a?value=two", BASIC, "")).contains("two");
        setPassword("first");
        assertThat(send("GET", "/v2/keys/a?wait=true&waitIndex=1", BASIC, "")).contains("one");
        setPassword("second");
        assertThat(send("GET", "/v2/keys/a", BASIC, "")).contains("Insufficient credentials");
    }
}
