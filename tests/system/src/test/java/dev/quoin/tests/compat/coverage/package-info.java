/** Checks that the tests cover every RPC, field and flag. */
package dev.quoin.tests.compat.coverage;
