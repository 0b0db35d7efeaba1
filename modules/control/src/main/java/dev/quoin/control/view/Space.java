package dev.quoin.control.view;

/** The state of a member's volumes. */
public enum Space {
    AMPLE,
    /** Not full yet, but likely to be full soon if writes continue. */
    LOW,
    FULL,
    /** The request to the member has failed. */
    UNREACHABLE,
    /** The member has not been asked, or its response is outstanding. */
    UNKNOWN
}
