package dev.quoin.transport.v2.answer;

import java.util.Map;

/** An error of the v2 API, with etcd's codes, texts and HTTP statuses. */
public final class V2Error extends RuntimeException {
    private static final long serialVersionUID = 1;

    public static final int KEY_NOT_FOUND = 100;
    public static final int TEST_FAILED = 101;
    public static final int NOT_FILE = 102;
    public static final int NOT_DIR = 104;
    public static final int NODE_EXIST = 105;
    public static final int ROOT_READ_ONLY = 107;
    public static final int DIR_NOT_EMPTY = 108;
    public static final int UNAUTHORIZED = 110;
    public static final int PREV_VALUE_REQUIRED = 201;
    public static final int TTL_NOT_A_NUMBER = 202;
    public static final int INDEX_NOT_A_NUMBER = 203;
    public static final int INVALID_FIELD = 209;
    public static final int INVALID_FORM = 210;
    public static final int REFRESH_VALUE = 211;
    public static final int REFRESH_TTL_REQUIRED = 212;
    public static final int RAFT_INTERNAL = 300;
    public static final int EVENT_INDEX_CLEARED = 401;

    private static final Map<Integer, String> TEXTS = Map.ofEntries(
            Map.entry(KEY_NOT_FOUND, "Key not found"),
            Map.entry(TEST_FAILED, "Compare failed"),
            Map.entry(NOT_FILE, "Not a file"),
            Map.entry(NOT_DIR, "Not a directory"),
            Map.entry(NODE_EXIST, "Key already exists"),
            Map.entry(ROOT_READ_ONLY, "Root is read only"),
            Map.entry(DIR_NOT_EMPTY, "Directory not empty"),
            Map.entry(UNAUTHORIZED, "The request requires user authentication"),
            Map.entry(PREV_VALUE_REQUIRED, "PrevValue is Required in POST form"),
            Map.entry(TTL_NOT_A_NUMBER, "The given TTL in POST form is not a number"),
            Map.entry(INDEX_NOT_A_NUMBER, "The given index in POST form is not a number"),
            Map.entry(INVALID_FIELD, "Invalid field"),
            Map.entry(INVALID_FORM, "Invalid POST form"),
            Map.entry(REFRESH_VALUE, "Value provided on refresh"),
            Map.entry(REFRESH_TTL_REQUIRED, "A TTL must be provided on refresh"),
            Map.entry(RAFT_INTERNAL, "Raft Internal Error"),
            Map.entry(EVENT_INDEX_CLEARED, "The event in requested index is outdated and cleared"));

    private final int code;
    private final String reason;
    private final long index;

    /**
     * Creates an error.
     *
     * @param reason the subject of the error, usually a path
     * @param index the store index, or 0 if the store was not read
     */
    public V2Error(int code, String reason, long index) {
        super(TEXTS.get(code) + " (" + reason + ")", null, false, false);
        this.code = code;
        this.reason = reason;
        this.index = index;
    }

    /** Returns an error for a malformed request. */
    public static V2Error request(int code, String reason) {
        return new V2Error(code, reason, 0);
    }

    int code() {
        return code;
    }

    String text() {
        return TEXTS.getOrDefault(code, "");
    }

    String reason() {
        return reason;
    }

    long index() {
        return index;
    }

    int status() {
        return switch (code) {
            case KEY_NOT_FOUND -> 404;
            case NOT_FILE, DIR_NOT_EMPTY -> 403;
            case UNAUTHORIZED -> 401;
            case TEST_FAILED, NODE_EXIST -> 412;
            case RAFT_INTERNAL -> 500;
            default -> 400;
        };
    }
}
