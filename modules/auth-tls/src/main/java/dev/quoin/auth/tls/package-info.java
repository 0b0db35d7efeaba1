/** Certificate authentication: the provider and the mapping from certificates to users. */
@NullMarked
package dev.quoin.auth.tls;

import org.jspecify.annotations.NullMarked;
