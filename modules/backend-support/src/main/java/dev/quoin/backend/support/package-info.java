/**
 * Building blocks for storage backends: a buffer for a transaction's pending writes, cursors that overlay those writes
 * on committed records, a gate that lets a store close safely while views are open, and a meter for statistics. Their
 * use is optional. Only {@link dev.quoin.api.storage} defines the contract.
 */
@NullMarked
package dev.quoin.backend.support;

import org.jspecify.annotations.NullMarked;
