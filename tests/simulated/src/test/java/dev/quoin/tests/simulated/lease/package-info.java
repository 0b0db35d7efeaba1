/** Tests of leases. */
package dev.quoin.tests.simulated.lease;
