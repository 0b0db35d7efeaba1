/** The decisions and messages of {@code quoin recover-log}, which runs outside the members. */
@NullMarked
package dev.quoin.consensus.sharedlog.recovery;

import org.jspecify.annotations.NullMarked;
