/** The RocksDB storage backend. It uses one column family per table and atomic flushes, with RocksDB's WAL disabled. */
@NullMarked
package dev.quoin.backend.rocksdb;

import org.jspecify.annotations.NullMarked;
