/**
 * Event loops and the handoff of work to them from other threads. Each loop has one queue, so that many responses can
 * share one wake-up and one flush.
 */
@NullMarked
package dev.quoin.net.loop;

import org.jspecify.annotations.NullMarked;
