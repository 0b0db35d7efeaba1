/**
 * The contract of an archive, which stores the objects of a continuous backup. {@code docs/spi/archive.md} lists the
 * rules, and {@code dev.quoin.testkit.archive} tests them.
 */
@NullMarked
package dev.quoin.api.archive;

import org.jspecify.annotations.NullMarked;
