/**
 * The protobuf wire format. Hot paths use this package to encode and decode without creating message objects. The
 * package also handles the private fields that Quoin adds to etcd's messages.
 */
@NullMarked
package dev.quoin.core.wire;

import org.jspecify.annotations.NullMarked;
