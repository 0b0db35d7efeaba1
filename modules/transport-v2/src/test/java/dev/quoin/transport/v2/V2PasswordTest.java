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
    private static final String BASIC = "Basic " + Base64.getEncoder().encodeToString("root:first".getBytes(UTF_8));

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

    @Test
    void validPasswordOutlastsInternalToken() throws Exception {
        auth("user/add", "", ROOT);
        auth("role/add", "", "{'name':'root'}");
        auth("user/grant", "", "{'user':'root','role':'root'}");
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
