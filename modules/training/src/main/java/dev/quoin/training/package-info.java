/** Drives the training runs for the AOT caches from a separate process, so that the server needs no training code. */
@NullMarked
package dev.quoin.training;

import org.jspecify.annotations.NullMarked;
