/** The methods of the etcd v3 API, with their paths, streaming kinds and message types. */
@NullMarked
package dev.quoin.protocol.method;

import org.jspecify.annotations.NullMarked;
