/** Validation of certificates and of the addresses from which they are presented. */
@NullMarked
package dev.quoin.auth.tls.check;

import org.jspecify.annotations.NullMarked;
