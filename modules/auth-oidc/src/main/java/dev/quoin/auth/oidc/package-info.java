/** Authentication with OpenID Connect tokens. */
@NullMarked
package dev.quoin.auth.oidc;

import org.jspecify.annotations.NullMarked;
