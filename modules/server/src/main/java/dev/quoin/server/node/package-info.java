/** Assembles and runs a node, either as a process with signals and exit codes or embedded in another program. */
@NullMarked
package dev.quoin.server.node;

import org.jspecify.annotations.NullMarked;
