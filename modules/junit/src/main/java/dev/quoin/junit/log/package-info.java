/** Captures the nodes' most recent log lines from the logging library that the tests use. */
@NullMarked
package dev.quoin.junit.log;

import org.jspecify.annotations.NullMarked;
