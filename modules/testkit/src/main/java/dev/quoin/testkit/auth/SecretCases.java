package dev.quoin.testkit.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Authenticator.Listener;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigKey;
import dev.quoin.testkit.crash.DirectoryImage;
import dev.quoin.testkit.rule.Rule;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that tokens and secret settings appear neither in errors nor in the log. */
@Rule("No secret may be logged or printed.")
interface SecretCases extends AuthCases {
    /** A shorter secret can occur in a message by chance. */
    int MIN_SECRET_LENGTH = 9;

    @Test
    default void secretsAreNotPrinted() throws IOException {
        Map<String, String> configuration =
                harness().subject().configuration(harness().folder());
        Map<Credentials, String> known = harness().known();
        List<String> secrets = Stream.concat(
                        known.keySet().stream().map(Credentials::token),
                        harness().subject().provider().configSpec().keys().stream()
                                .filter(ConfigKey::secret)
                                .map(key -> configuration.get(key.name())))
                .filter(secret ->
                        secret != null && secret.length() >= MIN_SECRET_LENGTH && !known.containsValue(secret))
                .toList();
        assumeFalse(
                secrets.isEmpty(),
                "logging of secrets was not checked: there is no token in known() or secret setting of at least "
                        + MIN_SECRET_LENGTH + " characters; this test does not use passwords() or checkedTokens()");
        String output = capture(() -> {
            try (Authenticator opened = harness().open(configuration)) {
                known.keySet().forEach(opened::identify);
                secrets.forEach(
                        secret -> opened.identify(new Credentials(Listener.CLIENT, List.of(), secret + "qqqq")));
            }
            // A parser is tempted to quote the line that it rejects.
            DirectoryImage files = DirectoryImage.read(harness().folder());
            files.files()
                    .replaceAll((_, content) -> new String(content, ISO_8859_1)
                            .replaceAll("(?m)(.)$", "$1 ,: \"")
                            .getBytes(ISO_8859_1));
            files.write(harness().folder());
            harness().soon();
            try {
                harness().open(configuration).close();
            } catch (ConfigException e) {
                System.err.println(e.getMessage());
            }
        });
        assertThat(output.lines()
                        .filter(line -> secrets.stream().anyMatch(line::contains))
                        .findFirst())
                .as("a line with a secret")
                .isEmpty();
    }

    /** Returns the text that an action writes to the standard streams and to {@code java.util.logging}. */
    private static String capture(AuthSubject.FileChange action) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(output, new SimpleFormatter());
        PrintStream out = System.out;
        PrintStream err = System.err;
        Logger root = Logger.getLogger("");
        // This creates the console handler now. Otherwise it would keep the replaced stream.
        root.getHandlers();
        root.addHandler(handler);
        try (PrintStream replacement = new PrintStream(output, true, UTF_8)) {
            System.setOut(replacement);
            System.setErr(replacement);
            action.make();
        } finally {
            System.setOut(out);
            System.setErr(err);
            root.removeHandler(handler);
            handler.close();
        }
        return output.toString(UTF_8);
    }
}
