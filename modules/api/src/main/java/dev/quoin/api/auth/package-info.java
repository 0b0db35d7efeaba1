/** Authentication: TLS material for listeners, and identities derived from credentials. */
@NullMarked
package dev.quoin.api.auth;

import org.jspecify.annotations.NullMarked;
