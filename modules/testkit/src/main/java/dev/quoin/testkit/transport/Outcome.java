package dev.quoin.testkit.transport;

import dev.quoin.api.transport.StatusCode;

/**
 * The outcome of a call, as seen by the client.
 *
 * @param code the status code
 * @param message the status message, or empty if there is none
 */
public record Outcome(StatusCode code, String message) {}
