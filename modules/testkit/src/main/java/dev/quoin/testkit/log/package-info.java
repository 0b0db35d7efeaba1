/**
 * The conformance kit for logs that are kept outside the cluster. The package also has two in-memory implementations of
 * such a log. One runs on real threads. The other runs in virtual time and simulates outages.
 */
@NullMarked
package dev.quoin.testkit.log;

import org.jspecify.annotations.NullMarked;
