/** Tests that every later version can read the data of released versions. */
package dev.quoin.tests.robustness.released;
