/** This member's role in the cluster, and leadership transfers to a given voter. */
@NullMarked
package dev.quoin.core.membership;

import org.jspecify.annotations.NullMarked;
