/**
 * The LMDB storage backend. Writes go through the LMDB library. The writer needs only a few LMDB functions, so it calls
 * them through Java's foreign function API instead of a bindings library.
 *
 * <p>Reads bypass the library, because LMDB has no checksums and can crash the process when it reads a damaged page.
 * The backend's own page reader verifies a checksum for each page.
 */
@NullMarked
package dev.quoin.backend.lmdb;

import org.jspecify.annotations.NullMarked;
