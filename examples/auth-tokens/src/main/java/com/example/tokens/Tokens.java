package com.example.tokens;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Authenticates requests against the most recently loaded tokens, which takes only a map lookup. The host runs a
 * background agent that reloads the token file every second. While the file is invalid, the previous tokens stay in
 * effect.
 */
final class Tokens implements Authenticator {
    private static final System.Logger LOG = System.getLogger(Tokens.class.getName());
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final Path file;
    private final Agent reader;
    private volatile Map<String, Identity> users;

    Tokens(Path file, Host host) {
        this.file = file;
        this.users = read();
        this.reader = host.startAgent("tokens", 1, () -> {});
        reader.schedule(SECOND, this::readAgain);
    }

    private Map<String, Identity> read() {
        Map<String, Identity> found = new HashMap<>();
        try {
            for (String line : Files.readAllLines(file)) {
                if (line.isBlank()) {
                    continue;
                }
                String[] words = line.strip().split("\\s+");
                if (words.length != 2) {
                    throw new ConfigException(file + ": a line is not \"token user\"");
                }
                found.put(words[0], new Identity(words[1], Identity.TOKEN));
            }
            return found;
        } catch (IOException e) {
            throw new ConfigException("cannot read the tokens in " + file + " (--tokens-file): "
                    + e.getClass().getSimpleName());
        }
    }

    private void readAgain() {
        try {
            users = read();
        } catch (ConfigException e) {
            LOG.log(System.Logger.Level.WARNING, "keeping the previous tokens: " + e.getMessage());
        }
        reader.schedule(SECOND, this::readAgain);
    }

    /**
     * Returns empty, because this provider does not supply TLS. To use TLS, combine it with a provider that does, as in
     * {@code --auth=tls,tokens}.
     */
    @Override
    public Optional<TlsMaterial> tls(Listener listener) {
        return Optional.empty();
    }

    @Override
    public Identity identify(Credentials credentials) {
        return credentials.token() == null || credentials.listener() != Listener.CLIENT
                ? Identity.anonymous()
                : users.getOrDefault(credentials.token(), Identity.anonymous());
    }

    @Override
    public void close() {
        reader.close();
    }
}
