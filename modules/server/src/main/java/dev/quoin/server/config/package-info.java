/** Reads and validates a node's configuration from arguments, environment variables and a file. */
@NullMarked
package dev.quoin.server.config;

import org.jspecify.annotations.NullMarked;
