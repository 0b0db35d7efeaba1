/** Streams the requests that a running member applies to a client, which can replay them elsewhere. */
@NullMarked
package dev.quoin.core.recording;

import org.jspecify.annotations.NullMarked;
