/** Converts messages to and from JSON, with the variant of protobuf's JSON mapping that etcd's gateway uses. */
@NullMarked
package dev.quoin.transport.http.json;

import org.jspecify.annotations.NullMarked;
