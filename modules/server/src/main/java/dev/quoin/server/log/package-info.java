/** Log lines in the form etcd writes them. */
@NullMarked
package dev.quoin.server.log;

import org.jspecify.annotations.NullMarked;
