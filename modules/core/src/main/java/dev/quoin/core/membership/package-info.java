/** Membership changes and leadership transfers that this member initiates. */
@NullMarked
package dev.quoin.core.membership;

import org.jspecify.annotations.NullMarked;
