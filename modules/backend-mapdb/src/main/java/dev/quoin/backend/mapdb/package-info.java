/**
 * The MapDB storage backend, for machines that do not allow native libraries. MapDB's data is stored in a file of
 * copy-on-write pages.
 */
@NullMarked
package dev.quoin.backend.mapdb;

import org.jspecify.annotations.NullMarked;
