/** Makes a distribution with some of the parts of this one, with a Java runtime of its own. */
@NullMarked
package dev.quoin.server.assemble;

import org.jspecify.annotations.NullMarked;
