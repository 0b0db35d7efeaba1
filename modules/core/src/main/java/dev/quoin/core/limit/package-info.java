/**
 * Enforces the limits of users and addresses; {@code docs/quotas.md} describes their behavior.
 *
 * <p>A request above a rate is delayed instead of rejected, because most clients follow an error with the next request.
 * Errors are delayed for the same reason. Their code is {@code RESOURCE_EXHAUSTED}, which etcd's Go client passes to
 * the application. After {@code UNAVAILABLE}, it would repeat a read up to 100 times, and reopen a watch forever.
 */
@NullMarked
package dev.quoin.core.limit;

import org.jspecify.annotations.NullMarked;
