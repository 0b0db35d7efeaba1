/** The API's services, and the path of a request from a transport to the log and back. */
@NullMarked
package dev.quoin.core.server;

import org.jspecify.annotations.NullMarked;
