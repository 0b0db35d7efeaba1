/** Tests of metrics, health checks and status listings. */
package dev.quoin.tests.simulated.monitoring;
