/**
 * The contract of a shared log. A database or message broker outside the cluster stores the log, and all members append
 * to it and read it. {@code docs/spi/shared-log.md} lists the rules that span several methods, and
 * {@code dev.quoin.testkit.log} has the conformance kit.
 */
@NullMarked
package dev.quoin.api.log;

import org.jspecify.annotations.NullMarked;
