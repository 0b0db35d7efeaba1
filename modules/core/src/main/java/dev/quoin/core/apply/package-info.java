/** The state machine, which applies committed requests in log order, in batches, and responds to their proposers. */
@NullMarked
package dev.quoin.core.apply;

import org.jspecify.annotations.NullMarked;
