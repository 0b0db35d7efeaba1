/** The write path: proposing requests to the log, and returning their outcomes to the callers. */
@NullMarked
package dev.quoin.core.propose;

import org.jspecify.annotations.NullMarked;
