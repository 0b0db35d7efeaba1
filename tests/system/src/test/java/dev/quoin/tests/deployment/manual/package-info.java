/** Tests that run the commands in {@code docs/} as written. */
package dev.quoin.tests.deployment.manual;
