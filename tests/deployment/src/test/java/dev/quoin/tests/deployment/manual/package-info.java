/** The commands in the pages of {@code docs/}, typed as they stand there. */
package dev.quoin.tests.deployment.manual;
