/** HTTP endpoints that report this member's health to operators and probes. */
@NullMarked
package dev.quoin.node.health;

import org.jspecify.annotations.NullMarked;
