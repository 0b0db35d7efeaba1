/** Sends the same random requests to etcd and to the server under test until a response or an event differs. */
package dev.quoin.tests.compat.differential;
