/** Listening sockets, for TCP and Unix domain sockets. */
@NullMarked
package dev.quoin.net.socket;

import org.jspecify.annotations.NullMarked;
