package dev.quoin.benchmarks.load;

import dev.quoin.protocol.method.EtcdMethods;
import org.jspecify.annotations.Nullable;

/**
 * One kind of request.
 *
 * @param weight its frequency relative to the workload's other operations
 * @param span the number of consecutive keys it touches, starting at the chosen key
 * @param minResponseBytes the minimum size of a correct response in bytes; a get that finds nothing is cheap and must
 *     not count
 * @param fallback the fallback operation if the server does not implement the method, or null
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
