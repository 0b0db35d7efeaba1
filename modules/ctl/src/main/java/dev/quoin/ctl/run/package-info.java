/** The context of a command invocation: flags, cluster connection, input and output. */
@NullMarked
package dev.quoin.ctl.run;

import org.jspecify.annotations.NullMarked;
