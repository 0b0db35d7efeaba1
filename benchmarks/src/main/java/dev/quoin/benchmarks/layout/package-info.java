/**
 * Two ways to lay versions out in tables, side by side on a backend: the one that docs/internals/formats.md describes, and one
 * table for all versions.
 */
@NullMarked
package dev.quoin.benchmarks.layout;

import org.jspecify.annotations.NullMarked;
