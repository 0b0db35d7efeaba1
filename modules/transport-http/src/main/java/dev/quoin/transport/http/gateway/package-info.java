/** The JSON API, compatible with etcd's gateway: routes, unary calls, streaming calls and WebSocket. */
@NullMarked
package dev.quoin.transport.http.gateway;

import org.jspecify.annotations.NullMarked;
