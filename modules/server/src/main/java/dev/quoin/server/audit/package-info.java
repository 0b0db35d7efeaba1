/** The audit log: one line for each client call that the policy selects, written asynchronously. */
@NullMarked
package dev.quoin.server.audit;

import org.jspecify.annotations.NullMarked;
