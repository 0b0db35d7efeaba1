/** Finds a point in an archive, and rebuilds the state at that point from a base and the commands after it. */
@NullMarked
package dev.quoin.backup.restore;

import org.jspecify.annotations.NullMarked;
