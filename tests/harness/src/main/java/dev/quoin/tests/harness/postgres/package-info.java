/** Starts, crashes and fails over PostgreSQL servers on the loopback interface for shared-log tests. */
@NullMarked
package dev.quoin.tests.harness.postgres;

import org.jspecify.annotations.NullMarked;
