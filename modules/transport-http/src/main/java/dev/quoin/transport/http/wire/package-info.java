/** HTTP/1.1 connections: sequential requests, their limits, and responses. */
@NullMarked
package dev.quoin.transport.http.wire;

import org.jspecify.annotations.NullMarked;
