/** Tests recording a member's requests and replaying them on other servers. */
package dev.quoin.tests.compat.record;
