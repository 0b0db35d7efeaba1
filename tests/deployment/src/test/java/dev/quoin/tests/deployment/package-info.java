/** The files of {@code deploy/}, used as they are. */
package dev.quoin.tests.deployment;
