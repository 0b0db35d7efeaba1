package dev.quoin.testkit.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Credentials;
import dev.quoin.testkit.node.JsonClient;
import dev.quoin.testkit.node.LaunchedNode;
import dev.quoin.testkit.node.NodeLauncher;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a node admits exactly the users that the provider recognizes by token. The tests are skipped if
 * {@code quoin-junit} is not on the test path or {@code known} has no token. A test class that extends
 * {@link AuthProviderConformance} inherits these tests.
 */
@Rule("A member must admit exactly the users that the provider identifies by token.")
public interface LoginCases extends AuthSubject {
    /** The header in which HTTP clients send the token. */
    String HEADER = "Authorization";

    /** While authentication is disabled, all requests are allowed. */
    @Test
    default void whereUsersAreOffTokensDoNoHarm(@TempDir Path folder) throws IOException {
        Map<String, String> tokens = new LinkedHashMap<>();
        try (LaunchedNode node = start(folder, tokens, false);
                JsonClient client = new JsonClient(node.clientUrl())) {
            assertThat(client.put("k", "v")).isEqualTo(200);
            tokens.forEach((token, user) ->
                    assertThat(client.put("k", "v", HEADER, token)).as(user).isEqualTo(200));
        }
    }

    /** The user only has to exist; no password is required. */
    @Test
    default void whereUsersAreOnATokenLogsItsUserIn(@TempDir Path folder) throws IOException {
        Map<String, String> tokens = new LinkedHashMap<>();
        try (LaunchedNode node = start(folder, tokens, true);
                JsonClient client = new JsonClient(node.clientUrl())) {
            tokens.forEach((token, user) -> {
                assertThat(client.put("k", "v", HEADER, token)).as(user).isEqualTo(200);
                assertThat(client.put("k", "v", HEADER, "Bearer " + token))
                        .as(user)
                        .isEqualTo(200);
                assertThat(client.put("k", "v", HEADER, "x" + token))
                        .as("nobody")
                        .isNotEqualTo(200);
            });
            assertThat(client.put("k", "v")).as("nobody").isNotEqualTo(200);
        }
    }

    /**
     * Starts a node with the provider.
     *
     * @param tokens receives the tokens that the provider recognizes, mapped to their users
     */
    private LaunchedNode start(Path folder, Map<String, String> tokens, boolean users) throws IOException {
        NodeLauncher launcher = NodeLauncher.required();
        AuthProvider provider = provider();
        Path files = Files.createDirectory(folder.resolve("files"));
        List<String> flags = new ArrayList<>(NodeLauncher.flags(provider, configuration(files)));
        flags.add("--auth=" + provider.name());
        for (Map.Entry<Credentials, String> known : known(files).entrySet()) {
            String token = known.getKey().token();
            if (token != null && known.getKey().certificates().isEmpty()) {
                tokens.put(token, known.getValue());
            }
        }
        assumeFalse(tokens.isEmpty(), "logins on a member were not checked, because known() has no token for identify");
        return launcher.start(folder.resolve("node"), provider, flags, users ? Set.copyOf(tokens.values()) : Set.of());
    }
}
