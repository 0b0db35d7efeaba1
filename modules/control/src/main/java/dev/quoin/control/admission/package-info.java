/** Decides whether a process may take part in a cluster. This package does no I/O, and keeps no state. */
@NullMarked
package dev.quoin.control.admission;

import org.jspecify.annotations.NullMarked;
