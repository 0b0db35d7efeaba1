package dev.quoin.api.host;

/**
 * A metric label.
 *
 * @param name the label name; all meters with the same metric name use the same label names
 * @param value the label value, which distinguishes meters with the same metric name
 */
public record Label(String name, String value) {}
