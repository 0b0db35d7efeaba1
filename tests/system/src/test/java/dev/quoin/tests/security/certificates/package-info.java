/** Generates certificates, and compares how Quoin and etcd treat them. */
package dev.quoin.tests.security.certificates;
