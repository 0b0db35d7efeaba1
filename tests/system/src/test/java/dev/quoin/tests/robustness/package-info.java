/** Tests of a node's guarantees under kills, torn writes, full disks and misuse. */
package dev.quoin.tests.robustness;
