/** Launches nodes for the conformance kits. */
@NullMarked
package dev.quoin.junit.kit;

import org.jspecify.annotations.NullMarked;
