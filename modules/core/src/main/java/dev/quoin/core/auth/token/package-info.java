/** User tokens: simple tokens, which members keep in memory, and signed tokens. */
@NullMarked
package dev.quoin.core.auth.token;

import org.jspecify.annotations.NullMarked;
