/**
 * The watch service. One agent, the hub, owns all state. Transports and the apply thread only hand work to it, and a
 * second agent reads past revisions for watches that are behind.
 */
@NullMarked
package dev.quoin.core.watch;

import org.jspecify.annotations.NullMarked;
