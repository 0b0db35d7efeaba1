/** Stored contexts: named sets of endpoints and credentials. */
@NullMarked
package dev.quoin.ctl.context;

import org.jspecify.annotations.NullMarked;
