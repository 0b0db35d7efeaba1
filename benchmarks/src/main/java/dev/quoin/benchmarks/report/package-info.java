/** Benchmark results and their output formats: plain text, JSON, Markdown and HTML with plots. */
@NullMarked
package dev.quoin.benchmarks.report;

import org.jspecify.annotations.NullMarked;
