/**
 * Encryption on top of any storage backend. Record keys must stay ordered, but must not reach the disk in plaintext.
 * Each table is therefore a B+tree with the records in its leaves, and the underlying backend stores the encrypted
 * pages by page number. Pages are immutable: a memtable flush writes new pages up to a new root, which makes them
 * visible atomically. See docs/internals/formats.md for the stored format.
 */
@NullMarked
package dev.quoin.backend.support.sealed;

import org.jspecify.annotations.NullMarked;
