/** Tests of cluster guarantees when members crash, restart, join, leave, lag or are partitioned. */
package dev.quoin.tests.cluster;
