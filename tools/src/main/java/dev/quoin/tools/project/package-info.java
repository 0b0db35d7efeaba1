/** Creates plugin projects from the examples. */
@NullMarked
package dev.quoin.tools.project;

import org.jspecify.annotations.NullMarked;
