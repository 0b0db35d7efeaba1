/** The cluster's replicated metadata: IDs, members and versions. */
@NullMarked
package dev.quoin.core.cluster;

import org.jspecify.annotations.NullMarked;
