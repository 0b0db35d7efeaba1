/**
 * Optional building blocks for plugins: the member's budgets of memory and file descriptors, TLS, and durable files.
 * The bundled plugins use the same classes. {@code docs/spi/support.md} has an overview.
 */
@NullMarked
package dev.quoin.api.support;

import org.jspecify.annotations.NullMarked;
