/** Fetching and refreshing of the issuer's public keys. */
@NullMarked
package dev.quoin.auth.oidc.keys;

import org.jspecify.annotations.NullMarked;
