/** Members of a new cluster that find each other in another cluster. */
package dev.quoin.tests.cluster.discovery;
