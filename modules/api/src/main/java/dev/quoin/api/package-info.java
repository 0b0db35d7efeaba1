/**
 * The common base of all extension points: a named, described, configurable provider.
 *
 * <p>The contracts report asynchronous results in three ways. A {@code Completion} is used if the operation can fail,
 * and its errors are part of the contract. A {@code Consumer} or {@code Runnable} is used if it cannot fail. A
 * {@code CompletionStage} is returned if a default implementation completes immediately.
 */
@NullMarked
package dev.quoin.api;

import org.jspecify.annotations.NullMarked;
