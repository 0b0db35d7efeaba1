/** Drives the training runs for the AOT caches externally, so that the server needs no training code. */
@NullMarked
package dev.quoin.training;

import org.jspecify.annotations.NullMarked;
