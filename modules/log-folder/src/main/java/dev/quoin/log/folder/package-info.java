/**
 * A shared log that is stored in files. An appender holds a file lock. The {@code head} file records the start and end
 * of the log, and is written only after the records are durable. Data after the end was never acknowledged, and the
 * next append overwrites it.
 */
@NullMarked
package dev.quoin.log.folder;

import org.jspecify.annotations.NullMarked;
