/**
 * The conformance kit for logs that are kept outside the cluster, and two such logs in memory: one for real threads,
 * and one in virtual time with simulated outages.
 */
@NullMarked
package dev.quoin.testkit.log;

import org.jspecify.annotations.NullMarked;
