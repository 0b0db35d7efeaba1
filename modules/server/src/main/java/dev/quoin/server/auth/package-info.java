/** The authentication provider {@code none}, which disables authentication and is included in every distribution. */
@NullMarked
package dev.quoin.server.auth;

import org.jspecify.annotations.NullMarked;
