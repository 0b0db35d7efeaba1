/** Applies the operations of the Auth service. */
@NullMarked
package dev.quoin.core.auth.change;

import org.jspecify.annotations.NullMarked;
