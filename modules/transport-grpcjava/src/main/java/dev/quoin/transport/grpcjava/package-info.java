/** An implementation of the client transport contract on the grpc-java server. */
@NullMarked
package dev.quoin.transport.grpcjava;

import org.jspecify.annotations.NullMarked;
