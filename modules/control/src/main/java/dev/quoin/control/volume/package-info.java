/** The response to a full volume: stepping aside, or the NOSPACE alarm. */
@NullMarked
package dev.quoin.control.volume;

import org.jspecify.annotations.NullMarked;
