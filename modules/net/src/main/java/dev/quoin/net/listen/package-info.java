/** The listener: binds URLs, limits connections, and detects the protocol of each from its first bytes. */
@NullMarked
package dev.quoin.net.listen;

import org.jspecify.annotations.NullMarked;
