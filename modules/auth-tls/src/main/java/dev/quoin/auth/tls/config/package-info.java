/** Parsing and validation of the TLS flags. */
@NullMarked
package dev.quoin.auth.tls.config;

import org.jspecify.annotations.NullMarked;
