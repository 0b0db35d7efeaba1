/** The cluster client: endpoints, TLS, credentials, calls with retries, streams and error messages. */
@NullMarked
package dev.quoin.ctl.client;

import org.jspecify.annotations.NullMarked;
