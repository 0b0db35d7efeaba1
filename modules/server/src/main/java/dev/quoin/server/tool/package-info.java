/** The entry point, argument parsing and usage errors for {@code quoin assemble} and {@code quoin utl}. */
@NullMarked
package dev.quoin.server.tool;

import org.jspecify.annotations.NullMarked;
