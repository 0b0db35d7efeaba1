/**
 * Runs Quoin inside another application. {@link dev.quoin.embedded.QuoinServer} is a single node, and
 * {@link dev.quoin.embedded.QuoinCluster} is a cluster of them. Embedded nodes install no signal handlers, never exit
 * the process, and log through the application's SLF4J.
 */
@NullMarked
package dev.quoin.embedded;

import org.jspecify.annotations.NullMarked;
