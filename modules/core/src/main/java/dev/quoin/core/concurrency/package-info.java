/**
 * etcd's Lock and Election services. Each contender creates a key under a common prefix, and the oldest key wins. All
 * operations use this member's own API on behalf of the client.
 */
@NullMarked
package dev.quoin.core.concurrency;

import org.jspecify.annotations.NullMarked;
