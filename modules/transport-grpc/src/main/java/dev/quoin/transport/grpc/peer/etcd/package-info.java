/**
 * etcd's peer protocol over HTTP/1.1, for members that run etcd. Each etcd member dials two streams, to which the local
 * member writes. The local member dials two more, from which it reads. All other traffic uses individual requests.
 */
@NullMarked
package dev.quoin.transport.grpc.peer.etcd;

import org.jspecify.annotations.NullMarked;
