/**
 * The writer's bindings to the LMDB library: functions, environment and transactions. This package depends on the
 * library's ABI, but not on the file format.
 */
@NullMarked
package dev.quoin.backend.lmdb.lib;

import org.jspecify.annotations.NullMarked;
