/** TLS contexts for inbound and outbound connections, rebuilt when certificates change. */
@NullMarked
package dev.quoin.net.tls;

import org.jspecify.annotations.NullMarked;
