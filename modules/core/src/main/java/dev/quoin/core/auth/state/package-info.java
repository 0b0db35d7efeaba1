/** The stored users and roles, and the in-memory rules derived from them. */
@NullMarked
package dev.quoin.core.auth.state;

import org.jspecify.annotations.NullMarked;
