/** The format of etcd's write-ahead log, read and written. {@code docs/internals/formats.md} describes it. */
@NullMarked
package dev.quoin.etcd.files.wal;

import org.jspecify.annotations.NullMarked;
