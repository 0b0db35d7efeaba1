/** Drives the training runs for the AOT caches from outside, so that a node has no code for them. */
@NullMarked
package dev.quoin.training;

import org.jspecify.annotations.NullMarked;
