/** Parses command scripts, runs them against a server, and compares the results. */
package dev.quoin.tests.compat.script;
