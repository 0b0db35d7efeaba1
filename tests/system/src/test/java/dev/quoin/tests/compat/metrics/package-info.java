/** Compares Quoin's metrics with etcd's. */
package dev.quoin.tests.compat.metrics;
