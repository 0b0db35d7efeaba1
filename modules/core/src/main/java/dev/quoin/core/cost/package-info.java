/**
 * The cost table: which user, client address, method and key prefix has loaded this member in each minute of the last
 * two hours.
 *
 * <p>A call that ends adds its {@link dev.quoin.core.cost.Expense} to a small buffer of its thread. Full buffers, and
 * all buffers at the end of a minute, are merged into one bounded summary for each grouping. A finished minute is kept
 * in its wire encoding. The table is local to a member and not stored, because it must work while the disk or the
 * quorum does not.
 */
@NullMarked
package dev.quoin.core.cost;

import org.jspecify.annotations.NullMarked;
