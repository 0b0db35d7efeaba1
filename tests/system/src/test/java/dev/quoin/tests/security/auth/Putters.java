package dev.quoin.tests.security.auth;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Handshake;
import dev.quoin.tests.harness.Ports;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts a key with each type of client and returns a short description of the result.
 *
 * @param authority the CA of all certificates, or null for a node without TLS
 */
record Putters(Ports ports, Authority authority, Path directory, Path launcher) {
    static final String KEY = "k";
    static final String SERVED = "served";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern FIELD = Pattern.compile("\"(?:message|token)\":\"((?:[^\"\\\\]|\\\\.)*)\"");
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    String byGrpc(Login login) {
        try (ApiClient client = authority == null
                ? new ApiClient(ports, TIMEOUT)
                : new ApiClient(ports, TIMEOUT, Handshake.grpc(login.certificate(), authority))) {
            String token = login.token();
            if (login.password() != null) {
                AuthenticateRequest request = AuthenticateRequest.newBuilder()
                        .setName(login.user())
                        .setPassword(login.password())
                        .build();
                token = client.call(EtcdMethods.AUTHENTICATE, request, AuthenticateResponse.class)
                        .getToken();
            }
            Metadata metadata = new Metadata();
            if (token != null) {
                metadata.put(TOKEN, token);
            }
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(KEY))
                    .setValue(ByteString.copyFromUtf8("grpc"))
                    .build();
            client.with(metadata).call(EtcdMethods.KV_PUT, put, PutResponse.class);
            return SERVED;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == io.grpc.Status.Code.UNAVAILABLE
                    ? "no connection"
                    : String.valueOf(e.getStatus().getDescription());
        }
    }

    String byJson(Login login) throws InterruptedException {
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (authority != null) {
            builder.sslContext(Handshake.context(login.certificate(), authority));
        }
        try (HttpClient client = builder.build()) {
            String token = login.token();
            if (login.password() != null) {
                HttpResponse<String> response = post(
                        client,
                        "/v3/auth/authenticate",
                        "{\"name\":\"" + login.user() + "\",\"password\":\"" + login.password() + "\"}",
                        null);
                token = field(response);
                if (response.statusCode() != 200) {
                    return token;
                }
            }
            String key = Base64.getEncoder().encodeToString(KEY.getBytes(StandardCharsets.UTF_8));
            HttpResponse<String> response =
                    post(client, "/v3/kv/put", "{\"key\":\"" + key + "\",\"value\":\"anNvbg==\"}", token);
            return response.statusCode() == 200 ? SERVED : field(response);
        } catch (IOException e) {
            return "no connection";
        }
    }

    private HttpResponse<String> post(HttpClient client, String path, String body, String token)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create((authority == null ? "http" : "https") + "://" + ports.clientEndpoint() + path))
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        if (token != null) {
            request.header("Authorization", "bearer " + token);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String field(HttpResponse<String> response) {
        Matcher found = FIELD.matcher(response.body());
        return found.find() ? found.group(1).replace("\\\"", "\"") : response.body();
    }

    String byQuoinctl(Login login) throws IOException {
        List<String> words =
                new ArrayList<>(List.of(launcher.resolveSibling("quoinctl").toString()));
        words.add("--endpoints=" + (authority == null ? "http" : "https") + "://" + ports.clientEndpoint());
        // The dial timeout includes the login, which can take seconds in a new process on a busy machine.
        words.addAll(List.of("--dial-timeout=20s", "--command-timeout=20s"));
        if (login.certificate() != null) {
            login.certificate().write(directory, "shown");
            words.add("--cacert=" + directory.resolve("ca.crt"));
            words.add("--cert=" + directory.resolve("shown.crt"));
            words.add("--key=" + directory.resolve("shown.key"));
        }
        if (login.token() != null) {
            words.add("--auth-jwt-token=" + login.token());
        }
        if (login.password() != null) {
            words.add("--user=" + login.user() + ":" + login.password());
        }
        words.addAll(List.of("put", KEY, "quoinctl"));
        CommandResult result = new Command(words).run("", TIMEOUT);
        return result.exitCode() == 0 ? SERVED : result.errors().strip();
    }
}
