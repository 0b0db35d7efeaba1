/** The data directory: its identity, lock, stores and reserved space. */
@NullMarked
package dev.quoin.server.data;

import org.jspecify.annotations.NullMarked;
