/** The audit log of a running node. */
@org.jspecify.annotations.NullMarked
package dev.quoin.tests.security.audit;
