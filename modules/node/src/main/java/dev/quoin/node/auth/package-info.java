/** Admits external users, whose passwords, tokens and groups come from an authentication provider. */
@NullMarked
package dev.quoin.node.auth;

import org.jspecify.annotations.NullMarked;
