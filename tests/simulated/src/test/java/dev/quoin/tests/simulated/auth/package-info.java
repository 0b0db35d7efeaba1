/** Tests of users, tokens, permissions and the audit hook. */
package dev.quoin.tests.simulated.auth;
