/**
 * A reader for LMDB pages that verifies each page's checksum. This package depends on the file format, but not on the
 * library.
 */
@NullMarked
package dev.quoin.backend.lmdb.page;

import org.jspecify.annotations.NullMarked;
