/**
 * etcd's peer protocol over HTTP/1.1, for members that run etcd. Each such member has two streams that it dials and
 * this side writes, two that this side dials and reads, and individual requests.
 */
@NullMarked
package dev.quoin.transport.grpc.peer.etcd;

import org.jspecify.annotations.NullMarked;
