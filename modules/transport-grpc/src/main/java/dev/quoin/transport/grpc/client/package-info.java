/** Client gRPC calls over HTTP/2 streams, with messages as raw bytes. */
@NullMarked
package dev.quoin.transport.grpc.client;

import org.jspecify.annotations.NullMarked;
