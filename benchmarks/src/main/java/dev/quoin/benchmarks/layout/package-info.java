/**
 * Compares two table layouts for key versions: the one in docs/internals/formats.md, and a single table for all
 * versions.
 */
@NullMarked
package dev.quoin.benchmarks.layout;

import org.jspecify.annotations.NullMarked;
