/** Tests of corruption checks and automatic repair. */
package dev.quoin.tests.simulated.repair;
