/** A summary of the applied entries, by which members compare their histories without reading their stores. */
@NullMarked
package dev.quoin.core.history;

import org.jspecify.annotations.NullMarked;
