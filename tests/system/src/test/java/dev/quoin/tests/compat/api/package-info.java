/** Compares servers with raw gRPC requests, covering cases that etcdctl cannot express. */
package dev.quoin.tests.compat.api;
