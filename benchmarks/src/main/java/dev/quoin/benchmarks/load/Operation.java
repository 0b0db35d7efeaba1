package dev.quoin.benchmarks.load;

import dev.quoin.protocol.method.EtcdMethods;
import org.jspecify.annotations.Nullable;

/**
 * One kind of request.
 *
 * @param weight the frequency of this operation relative to the workload's other operations
 * @param span the number of consecutive keys that a request touches, starting at the chosen key
 * @param minResponseBytes the minimum size of a correct response, in bytes. A get that finds no key is cheap for the
 *     server, so its short response must not count as a success.
 * @param fallback the operation to use if the server does not implement the method, or null if there is no fallback
 */
record Operation(
        EtcdMethods method,
        RequestTemplate template,
        int weight,
        long span,
        long minResponseBytes,
        @Nullable Operation fallback) {
    /** Returns a copy with a fallback for servers that do not implement the method. */
    Operation fallback(Operation instead) {
        return new Operation(method, template, weight, span, minResponseBytes, instead);
    }
}
