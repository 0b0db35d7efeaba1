/** The etcd v2 API: routing and endpoint handlers. */
@NullMarked
package dev.quoin.transport.v2;

import org.jspecify.annotations.NullMarked;
