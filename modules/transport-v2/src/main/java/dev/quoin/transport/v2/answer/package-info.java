/** The responses of the v2 API: events, nodes and errors as JSON. */
@NullMarked
package dev.quoin.transport.v2.answer;

import org.jspecify.annotations.NullMarked;
