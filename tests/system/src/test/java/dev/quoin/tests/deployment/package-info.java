/** Tests that use the files in {@code deploy/} as shipped. */
package dev.quoin.tests.deployment;
