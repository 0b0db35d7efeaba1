/** The providers of the gRPC transport, which the service loader finds. */
@NullMarked
package dev.quoin.transport.grpc;

import org.jspecify.annotations.NullMarked;
