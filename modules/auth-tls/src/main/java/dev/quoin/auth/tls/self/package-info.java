/** Self-signed certificates for auto TLS. */
@NullMarked
package dev.quoin.auth.tls.self;

import org.jspecify.annotations.NullMarked;
