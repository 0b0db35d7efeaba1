/**
 * Runs servers and commands as processes: starts them, waits for their output, calls their APIs and signals them.
 *
 * <p>The harness does not depend on server internals, so every test can run against Quoin or etcd.
 * {@code -Dquoin.tests.server=etcd} runs a test against etcd, which shows whether the test itself is correct.
 * {@code -Dquoin.tests.consensus=shared-log} gives each Quoin node a shared log in its own directory.
 */
@NullMarked
package dev.quoin.tests.harness;

import org.jspecify.annotations.NullMarked;
