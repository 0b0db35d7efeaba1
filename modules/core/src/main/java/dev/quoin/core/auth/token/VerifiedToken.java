package dev.quoin.core.auth.token;

import dev.quoin.core.caller.Caller;

/**
 * The claims of a token whose signature has been verified.
 *
 * @param caller the token's user
 * @param begin the start of validity in epoch seconds, inclusive
 * @param end the end of validity in epoch seconds, exclusive
 * @param keys the keys that verified the signature
 */
record VerifiedToken(Caller caller, long begin, long end, SigningKeys keys) {}
