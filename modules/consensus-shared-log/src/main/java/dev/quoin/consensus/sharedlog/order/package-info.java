/**
 * Interprets the shared log's records in order. The effect of a record depends only on the state and on earlier
 * records, so all members reach the same state. This code runs on the apply thread.
 */
@NullMarked
package dev.quoin.consensus.sharedlog.order;

import org.jspecify.annotations.NullMarked;
