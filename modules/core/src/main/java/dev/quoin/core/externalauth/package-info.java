/** Admits external users, whose passwords, tokens and groups come from an authentication provider. */
@NullMarked
package dev.quoin.core.externalauth;

import org.jspecify.annotations.NullMarked;
