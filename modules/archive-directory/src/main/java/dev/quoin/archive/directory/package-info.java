/** A backup archive in a directory, with one file for each object. */
@NullMarked
package dev.quoin.archive.directory;

import org.jspecify.annotations.NullMarked;
