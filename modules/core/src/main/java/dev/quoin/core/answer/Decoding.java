package dev.quoin.core.answer;

import com.google.protobuf.InvalidProtocolBufferException;

/** Decodes the messages of clients. */
public final class Decoding {
    private Decoding() {}

    /**
     * Decodes a message.
     *
     * @throws IllegalArgumentException if the message is malformed; the exception carries the error to send to the
     *     client
     */
    public static <T> T parse(Parsing<T> parsing) {
        try {
            return parsing.run();
        } catch (InvalidProtocolBufferException e) {
            throw CallResponses.undecodable(e);
        }
    }

    /** A call of a generated parser. */
    @FunctionalInterface
    public interface Parsing<T> {
        /** Parses the message. */
        T run() throws InvalidProtocolBufferException;
    }
}
