package dev.quoin.net.protocol;

/** The result of matching the first bytes of a connection against a protocol. */
public enum Detection {
    /** The bytes belong to this protocol. */
    YES,
    /** The bytes do not belong to this protocol, whatever follows. */
    NO,
    /** More bytes are needed to decide. */
    MORE
}
