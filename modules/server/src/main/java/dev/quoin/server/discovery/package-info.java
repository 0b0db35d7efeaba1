/** Discovers the initial cluster if the configuration does not list its members. */
@NullMarked
package dev.quoin.server.discovery;

import org.jspecify.annotations.NullMarked;
