/**
 * Simulates whole clusters of real members from one seed, in one thread and in virtual time. Clients use the cluster
 * while machines, links and processes fail, and every guarantee is checked. A
 * {@link dev.quoin.testkit.cluster.MemberFactory} assembles the members.
 */
@NullMarked
package dev.quoin.testkit.cluster;

import org.jspecify.annotations.NullMarked;
