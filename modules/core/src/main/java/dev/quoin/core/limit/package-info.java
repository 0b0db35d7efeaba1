/**
 * Enforces the limits of users and addresses; {@code docs/quotas.md} describes their behavior.
 *
 * <p>A request above a rate is delayed instead of rejected, because most clients follow an error with the next request.
 * Errors are delayed for the same reason. Their code is {@code RESOURCE_EXHAUSTED}, which etcd's Go client passes to
 * the application. A watch stream ends with {@code UNAVAILABLE}, after which libraries resume as after a restart.
 */
@NullMarked
package dev.quoin.core.limit;

import org.jspecify.annotations.NullMarked;
