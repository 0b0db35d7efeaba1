/** Tests of quotas and full volumes. */
package dev.quoin.tests.simulated.quota;
