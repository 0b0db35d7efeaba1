package dev.quoin.api.config;

/** The parts of a node's memory whose sizes follow from its memory budget. */
public enum MemoryPart {
    /** The JVM heap. */
    HEAP,
    /** The storage backend's off-heap memory. */
    STORE,
    /** Off-heap memory for messages in flight. */
    MESSAGES,
    /** Off-heap memory that holds large responses until they are sent. */
    ANSWERS
}
