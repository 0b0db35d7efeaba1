/** Fault injection for a node's threads, disk and peer connections. */
@NullMarked
package dev.quoin.embedded.fault;

import org.jspecify.annotations.NullMarked;
