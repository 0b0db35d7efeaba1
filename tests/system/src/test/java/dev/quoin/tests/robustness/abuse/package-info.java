/** Tests of a node under denial-of-service attacks. */
package dev.quoin.tests.robustness.abuse;
