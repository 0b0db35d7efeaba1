/** Token verification and the mapping from tokens to users. */
@NullMarked
package dev.quoin.auth.oidc.token;

import org.jspecify.annotations.NullMarked;
