package dev.quoin.auth.oidc.token;

/**
 * The claims that a token must have.
 *
 * @param issuer the required issuer
 * @param audience the required audience
 * @param usernameClaim the name of the string claim that holds the user name
 * @param usernamePrefix the text to put before the value of that claim; may be empty
 * @param groupsClaim the name or the dotted path of the claim that holds the groups; empty for no groups
 */
public record TokenRules(
        String issuer, String audience, String usernameClaim, String usernamePrefix, String groupsClaim) {}
