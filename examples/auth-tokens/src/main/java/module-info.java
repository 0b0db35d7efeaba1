/** An authentication provider that reads user tokens from a file. */
module com.example.tokens {
    requires dev.quoin.api;

    provides dev.quoin.api.auth.AuthProvider with
            com.example.tokens.TokensProvider;
}
