/** The MVCC store: tables, records, the views and transactions over them, and the events that writes produce. */
@NullMarked
package dev.quoin.core.store;

import org.jspecify.annotations.NullMarked;
