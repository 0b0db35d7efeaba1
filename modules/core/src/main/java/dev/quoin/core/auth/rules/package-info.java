/** An immutable snapshot of the permissions at each auth revision, and the authorization of requests against it. */
@NullMarked
package dev.quoin.core.auth.rules;

import org.jspecify.annotations.NullMarked;
