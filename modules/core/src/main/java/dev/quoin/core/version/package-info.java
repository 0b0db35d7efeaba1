/** Cluster-wide agreement on the API version and the state machine rules. */
@NullMarked
package dev.quoin.core.version;

import org.jspecify.annotations.NullMarked;
