/**
 * The LMDB storage backend. Writes go through the LMDB library. Reads go through a page reader that verifies a checksum
 * for each page, because LMDB has no checksums and some damaged pages make it crash the process. The writer needs only
 * a few functions, so it calls them through Java's foreign function API instead of a bindings library.
 */
@NullMarked
package dev.quoin.backend.lmdb;

import org.jspecify.annotations.NullMarked;
