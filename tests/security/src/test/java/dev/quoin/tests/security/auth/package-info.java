/** Every way to say who one is, with every kind of client. */
package dev.quoin.tests.security.auth;
