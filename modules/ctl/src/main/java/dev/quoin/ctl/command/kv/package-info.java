/** The key-value commands: {@code get}, {@code put}, {@code del} and {@code compaction}. */
@NullMarked
package dev.quoin.ctl.command.kv;

import org.jspecify.annotations.NullMarked;
