/**
 * Optional building blocks for storage backends. The contract itself is defined only by {@link dev.quoin.api.storage}.
 *
 * <p>A buffer holds a transaction's pending writes, and cursors overlay those writes on the committed records. A gate
 * lets a store close safely while views are open. A meter collects statistics.
 */
@NullMarked
package dev.quoin.backend.support;

import org.jspecify.annotations.NullMarked;
