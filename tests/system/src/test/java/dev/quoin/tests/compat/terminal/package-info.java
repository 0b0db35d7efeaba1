/** Tests commands in a terminal. */
package dev.quoin.tests.compat.terminal;
