/** The provider of the HTTP transport, and the checks and routing of requests. */
@NullMarked
package dev.quoin.transport.http;

import org.jspecify.annotations.NullMarked;
