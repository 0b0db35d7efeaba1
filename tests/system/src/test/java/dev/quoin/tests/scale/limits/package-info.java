/** Calls every RPC of a member that holds a large amount of data, and goes beyond each limit. */
package dev.quoin.tests.scale.limits;
