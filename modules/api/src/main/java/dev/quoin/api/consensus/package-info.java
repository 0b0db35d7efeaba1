/**
 * The contract of a consensus engine. An engine maintains an ordered, replicated log of commands, and applies the
 * commands to a state machine. The commands are opaque to the engine. {@code docs/spi/consensus.md} lists the rules
 * that span several methods, and {@code dev.quoin.testkit.consensus} has the conformance kit.
 */
@NullMarked
package dev.quoin.api.consensus;

import org.jspecify.annotations.NullMarked;
