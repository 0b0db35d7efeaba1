/**
 * Tests of etcd client libraries for other languages. Each library has its own test program under
 * {@code tests/clients}.
 */
package dev.quoin.tests.compat.clients;
