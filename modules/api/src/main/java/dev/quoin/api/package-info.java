/**
 * The common base of all extension points: a provider, which has a name, a description and configuration keys.
 *
 * <p>The contracts report asynchronous results in three ways. A method takes a {@code Completion} if the operation can
 * fail; the possible errors are then part of the contract. A method takes a {@code Consumer} or {@code Runnable} if the
 * operation cannot fail. A method returns a {@code CompletionStage} if it has a default implementation that completes
 * immediately.
 */
@NullMarked
package dev.quoin.api;

import org.jspecify.annotations.NullMarked;
