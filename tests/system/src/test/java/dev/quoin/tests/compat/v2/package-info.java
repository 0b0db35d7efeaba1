/** Tests the etcd v2 API, which an optional plugin serves. */
package dev.quoin.tests.compat.v2;
