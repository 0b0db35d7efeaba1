/**
 * Encryption at rest, using envelope encryption. The operator supplies one or more master keys. Each file or store has
 * its own random data key, which is stored in its header, encrypted with the newest master key. Rotating the master key
 * therefore requires rewriting only the headers.
 */
@NullMarked
package dev.quoin.seal;

import org.jspecify.annotations.NullMarked;
