/** Builds a distribution with selected plugins and a bundled Java runtime. */
@NullMarked
package dev.quoin.server.assemble;

import org.jspecify.annotations.NullMarked;
