/** Browser tests of the console on a three-member cluster. */
package dev.quoin.tests.console;
