/** The authentication provider that every distribution has: none. */
@NullMarked
package dev.quoin.server.auth;

import org.jspecify.annotations.NullMarked;
