/**
 * Utilities that the server's modules share. They are not part of the API, and plugins must not use them.
 *
 * <p>The deprecated classes forward to {@code dev.quoin.api.support}, for code that was built on the released
 * {@code quoin-backend-support} or {@code quoin-net}.
 */
@NullMarked
package dev.quoin.api.internal;

import org.jspecify.annotations.NullMarked;
