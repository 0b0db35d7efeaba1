/** Cluster-wide agreement on the API version and the state machine rules. */
@NullMarked
package dev.quoin.control.version;

import org.jspecify.annotations.NullMarked;
