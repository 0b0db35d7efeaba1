/** Calls this member's v3 API on behalf of v2 clients. */
@NullMarked
package dev.quoin.transport.v2.api;

import org.jspecify.annotations.NullMarked;
