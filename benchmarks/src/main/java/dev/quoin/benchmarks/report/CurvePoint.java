package dev.quoin.benchmarks.report;

/**
 * A point of a latency distribution.
 *
 * @param percentile the percentile, from 0 to 100
 * @param micros the latency at that percentile, in microseconds
 */
public record CurvePoint(double percentile, double micros) {}
