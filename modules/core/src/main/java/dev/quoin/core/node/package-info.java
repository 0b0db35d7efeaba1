/** Assembles a member from its components. */
@NullMarked
package dev.quoin.core.node;

import org.jspecify.annotations.NullMarked;
