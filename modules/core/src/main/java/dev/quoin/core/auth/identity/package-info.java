/** Identifies the user who makes a call and checks that user's permissions. */
@NullMarked
package dev.quoin.core.auth.identity;

import org.jspecify.annotations.NullMarked;
