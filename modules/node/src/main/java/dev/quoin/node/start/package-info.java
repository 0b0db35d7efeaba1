/**
 * The steps by which a member gets its ID, starts, and starts again after a repair. No step waits, so the server runs
 * them on its main thread, and tests run them in virtual time.
 */
@NullMarked
package dev.quoin.node.start;

import org.jspecify.annotations.NullMarked;
