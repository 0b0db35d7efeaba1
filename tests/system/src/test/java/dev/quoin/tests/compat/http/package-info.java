/** Compares the JSON gateway and the HTTP endpoints with etcd's. */
package dev.quoin.tests.compat.http;
