/** The commands of {@code quoin-tools} that create and check plugins. Its launcher starts the other tools. */
@NullMarked
package dev.quoin.tools;

import org.jspecify.annotations.NullMarked;
