/** Tests of an overloaded node. */
package dev.quoin.tests.robustness.overload;
