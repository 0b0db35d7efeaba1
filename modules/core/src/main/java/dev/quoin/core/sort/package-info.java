/**
 * Brings data from a scan in key order into revision order, within limits on memory and disk space. A lookup decodes a
 * whole block of the backend, so one scan and a sort cost far less than a lookup for each version.
 *
 * <p>A sort may refuse or lose entries, and its user then looks them up. A full or failing disk therefore makes a hash
 * slower, but never wrong.
 */
@NullMarked
package dev.quoin.core.sort;

import org.jspecify.annotations.NullMarked;
