/** Tests of locks and elections. */
package dev.quoin.tests.simulated.concurrency;
