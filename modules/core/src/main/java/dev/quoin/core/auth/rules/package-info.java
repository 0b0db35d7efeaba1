/**
 * Holds an immutable snapshot of the permissions at each auth revision, and authorizes requests against that snapshot.
 */
@NullMarked
package dev.quoin.core.auth.rules;

import org.jspecify.annotations.NullMarked;
