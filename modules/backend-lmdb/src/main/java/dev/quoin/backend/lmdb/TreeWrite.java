package dev.quoin.backend.lmdb;

import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;

/**
 * A write of one record to an LMDB tree.
 *
 * @param tree the tree's name
 * @param value the value, or null for a deletion
 */
record TreeWrite(byte[] tree, byte[] key, @Nullable MemorySegment value) {}
