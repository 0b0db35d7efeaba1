/** The conformance kit for tracing providers. */
@NullMarked
package dev.quoin.testkit.trace;

import org.jspecify.annotations.NullMarked;
