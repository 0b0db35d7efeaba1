/**
 * Provides a {@link dev.quoin.api.host.Host} that runs in one thread and in virtual time, and a disk that can lose
 * unsynced writes. One seed determines the order in which agents run, how long operations take, and which writes
 * survive a crash.
 */
@NullMarked
package dev.quoin.testkit.host;

import org.jspecify.annotations.NullMarked;
