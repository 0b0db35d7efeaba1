/** The errors of the etcd v3 API, with their gRPC status codes and messages. */
@NullMarked
package dev.quoin.protocol.error;

import org.jspecify.annotations.NullMarked;
