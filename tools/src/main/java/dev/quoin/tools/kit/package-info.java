/** Binds the conformance kits to a built plugin. Runs in a JVM that has the plugin on its class path. */
@NullMarked
package dev.quoin.tools.kit;

import org.jspecify.annotations.NullMarked;
