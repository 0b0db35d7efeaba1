/** The choice of the next leader, and the transfers that this member begins by itself. */
@NullMarked
package dev.quoin.control.leadership;

import org.jspecify.annotations.NullMarked;
