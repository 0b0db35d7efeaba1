/** Decoders that display stored values in readable form. */
@NullMarked
package dev.quoin.ctl.decode;

import org.jspecify.annotations.NullMarked;
