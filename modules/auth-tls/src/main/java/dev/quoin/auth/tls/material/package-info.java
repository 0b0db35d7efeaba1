/** The current TLS material, which is reloaded when its files change. */
@NullMarked
package dev.quoin.auth.tls.material;

import org.jspecify.annotations.NullMarked;
