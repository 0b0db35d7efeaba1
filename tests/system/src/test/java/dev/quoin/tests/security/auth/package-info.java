/** Tests of every authentication method with every type of client. */
package dev.quoin.tests.security.auth;
