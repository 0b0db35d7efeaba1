/**
 * Utilities that the server's modules share. They are not part of the API, and plugins must not use them.
 *
 * <p>The deprecated classes forward to {@code dev.quoin.api.support}. Plugin directories may hold released copies of
 * {@code quoin-backend-support} or of a bundled log, archive or OpenID Connect plugin, which link against them.
 */
@NullMarked
package dev.quoin.api.internal;

import org.jspecify.annotations.NullMarked;
