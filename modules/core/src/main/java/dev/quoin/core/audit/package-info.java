/** Audit records of client calls: the caller, the keys and the outcome. */
@NullMarked
package dev.quoin.core.audit;

import org.jspecify.annotations.NullMarked;
