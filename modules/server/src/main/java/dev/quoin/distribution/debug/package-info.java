/** Debug pages for a running node. */
@NullMarked
package dev.quoin.distribution.debug;

import org.jspecify.annotations.NullMarked;
