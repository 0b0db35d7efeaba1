/** Tests of cluster bootstrap through a discovery service. */
package dev.quoin.tests.cluster.discovery;
