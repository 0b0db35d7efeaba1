/** The files and directories of the v2 API, stored as v3 keys. */
@NullMarked
package dev.quoin.transport.v2.tree;

import org.jspecify.annotations.NullMarked;
