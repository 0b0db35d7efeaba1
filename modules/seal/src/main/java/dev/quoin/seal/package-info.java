/**
 * Encryption at rest, using envelope encryption. The operator supplies one or more master keys. Each file or store has
 * its own random data key. The data key is encrypted with the newest master key, and is kept in the header of the file
 * or store. Rotating the master key therefore requires rewriting only the headers.
 */
@NullMarked
package dev.quoin.seal;

import org.jspecify.annotations.NullMarked;
