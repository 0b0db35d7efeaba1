/** Compares Quoin with etcd under generated sequences of membership changes, restarts and firewall rules. */
package dev.quoin.tests.cluster.operations;
