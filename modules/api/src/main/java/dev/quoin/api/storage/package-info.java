/**
 * The contract of a storage backend: ordered tables of byte strings with one writer and many consistent views.
 * {@code docs/spi/storage.md} lists the rules that span several methods, and {@code dev.quoin.testkit.storage} has the
 * conformance kit.
 */
@NullMarked
package dev.quoin.api.storage;

import org.jspecify.annotations.NullMarked;
