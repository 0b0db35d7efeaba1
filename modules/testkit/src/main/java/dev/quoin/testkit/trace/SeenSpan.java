package dev.quoin.testkit.trace;

/**
 * A span that the collector has received.
 *
 * @param trace the trace ID, in hexadecimal
 * @param id the span ID
 * @param parent the parent span's ID; empty for none
 * @param name the span name
 * @param nanos the duration in nanoseconds
 */
public record SeenSpan(String trace, String id, String parent, String name, long nanos) {}
