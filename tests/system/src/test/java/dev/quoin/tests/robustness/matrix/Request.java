package dev.quoin.tests.robustness.matrix;

import com.google.protobuf.Message;

/**
 * A request, and what a complete response contains.
 *
 * @param counted the name of a field of the response
 * @param count how often that field occurs in all responses together. A stream is read only up to this count
 */
record Request(Message message, String counted, int count) {
    Request(Message.Builder message, String counted, int count) {
        this(message.build(), counted, count);
    }
}
