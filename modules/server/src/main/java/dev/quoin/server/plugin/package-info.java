/** Finds providers in the boot layer, in plugin layers and in isolated class loaders. */
@NullMarked
package dev.quoin.server.plugin;

import org.jspecify.annotations.NullMarked;
