package dev.quoin.api.host;

/**
 * A metric label.
 *
 * @param name the label name, which is the same for all meters of one name
 * @param value the value that distinguishes those meters
 */
public record Label(String name, String value) {}
