/** Checks a plugin directory: starts one JVM for each conformance kit, and reports the results. */
@NullMarked
package dev.quoin.tools.check;

import org.jspecify.annotations.NullMarked;
