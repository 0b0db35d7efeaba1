/** Event loops and the handoff of work from other threads: one queue, one wake-up and one flush for many responses. */
@NullMarked
package dev.quoin.net.loop;

import org.jspecify.annotations.NullMarked;
