/** The console's provider, flag and routing. */
@NullMarked
package dev.quoin.console;

import org.jspecify.annotations.NullMarked;
