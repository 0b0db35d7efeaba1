package com.example.tokens;

import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import java.nio.file.Path;

/** Authenticates users by static tokens from a file, similar to Kubernetes service account tokens. */
public final class TokensProvider implements AuthProvider {
    @Override
    public String name() {
        return "tokens";
    }

    @Override
    public String description() {
        return "Authenticates users from a file with one \"token user\" line each.";
    }

    /** Declares the flag {@code --tokens-file}. */
    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.builder()
                .key("file", ConfigType.TEXT, null, "The token file, which is reloaded every second.")
                .build();
    }

    @Override
    public Authenticator open(ConfigValues config, AuthContext context) {
        return new Tokens(Path.of(config.text("file")), context.host());
    }
}
