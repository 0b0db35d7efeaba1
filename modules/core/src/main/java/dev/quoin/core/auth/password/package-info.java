/** Password hashing and verification on dedicated threads. */
@NullMarked
package dev.quoin.core.auth.password;

import org.jspecify.annotations.NullMarked;
