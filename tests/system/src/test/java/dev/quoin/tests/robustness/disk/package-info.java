/** Tests of a node on a full or read-only volume. */
package dev.quoin.tests.robustness.disk;
