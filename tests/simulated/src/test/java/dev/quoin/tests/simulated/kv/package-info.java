/** Tests of reads, writes and transactions, including the comparison with a reference model. */
package dev.quoin.tests.simulated.kv;
