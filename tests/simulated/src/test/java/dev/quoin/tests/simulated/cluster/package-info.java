/** Tests of startup, membership, versions, leadership and sick members. */
package dev.quoin.tests.simulated.cluster;
