/** The offline tools of {@code quoin utl}, which work on the data directories of stopped members. */
@NullMarked
package dev.quoin.server.utl;

import org.jspecify.annotations.NullMarked;
