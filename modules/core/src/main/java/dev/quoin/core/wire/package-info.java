/** The protobuf wire format: encoding and decoding without message objects on hot paths, and Quoin's private fields. */
@NullMarked
package dev.quoin.core.wire;

import org.jspecify.annotations.NullMarked;
