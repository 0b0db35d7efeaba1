/** Assembles a member from its components. */
@NullMarked
package dev.quoin.node;

import org.jspecify.annotations.NullMarked;
