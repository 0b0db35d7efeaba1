/**
 * Enforces the limits of users and addresses; {@code docs/quotas.md} describes their behavior.
 *
 * <p>A request above a rate is delayed instead of rejected, because most clients follow an error with the next request.
 * Errors are delayed for the same reason. {@link dev.quoin.core.response.LimitCodes} chooses their status code.
 */
@NullMarked
package dev.quoin.core.limit;

import org.jspecify.annotations.NullMarked;
