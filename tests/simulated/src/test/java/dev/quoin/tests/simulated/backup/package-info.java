/** Tests of continuous backup and restore. */
package dev.quoin.tests.simulated.backup;
