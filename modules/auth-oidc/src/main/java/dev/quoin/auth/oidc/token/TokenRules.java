package dev.quoin.auth.oidc.token;

/**
 * The claims that a token must have.
 *
 * @param issuer the required issuer
 * @param audience the required audience
 * @param usernameClaim the name of the string claim that holds the user name
 * @param usernamePrefix the text to put before the value of that claim; may be empty
 */
public record TokenRules(String issuer, String audience, String usernameClaim, String usernamePrefix) {}
