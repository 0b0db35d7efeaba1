/** Parsers for certificate, private key and revocation list files. */
@NullMarked
package dev.quoin.auth.tls.pem;

import org.jspecify.annotations.NullMarked;
