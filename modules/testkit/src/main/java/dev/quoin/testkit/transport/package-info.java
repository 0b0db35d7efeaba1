/**
 * The conformance kit for client transports: extend {@link dev.quoin.testkit.transport.ClientTransportConformance},
 * supply the provider and a client, and run it. The kit is independent of the wire protocol.
 */
@NullMarked
package dev.quoin.testkit.transport;

import org.jspecify.annotations.NullMarked;
