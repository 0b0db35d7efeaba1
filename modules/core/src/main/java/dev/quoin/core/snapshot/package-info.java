/** Snapshots: the whole state as a backend-independent byte stream between the members of a cluster. */
@NullMarked
package dev.quoin.core.snapshot;

import org.jspecify.annotations.NullMarked;
