/** The response to a full volume: stepping aside, or the NOSPACE alarm. */
@NullMarked
package dev.quoin.core.volume;

import org.jspecify.annotations.NullMarked;
