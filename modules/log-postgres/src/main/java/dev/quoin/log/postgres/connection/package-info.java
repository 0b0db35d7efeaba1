/** Opens and initializes database connections, and classifies their failures. */
@NullMarked
package dev.quoin.log.postgres.connection;

import org.jspecify.annotations.NullMarked;
