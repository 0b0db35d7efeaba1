package dev.quoin.core.cost;

import dev.quoin.protocol.cost.CostRow;

/** The columns of the cost table that add up. {@code cost.proto} defines them. */
public enum Measure {
    CALLS(CostRow.CALLS_FIELD_NUMBER),
    ERRORS(CostRow.ERRORS_FIELD_NUMBER),
    NANOS(CostRow.TIME_NANOS_FIELD_NUMBER),
    REQUEST_BYTES(CostRow.REQUEST_BYTES_FIELD_NUMBER),
    RESPONSE_BYTES(CostRow.RESPONSE_BYTES_FIELD_NUMBER),
    WRITTEN_BYTES(CostRow.WRITTEN_BYTES_FIELD_NUMBER),
    EXAMINED_KEYS(CostRow.EXAMINED_KEYS_FIELD_NUMBER),
    DELETED_KEYS(CostRow.DELETED_KEYS_FIELD_NUMBER),
    WATCHES(CostRow.WATCHES_FIELD_NUMBER),
    LEASES(CostRow.LEASES_FIELD_NUMBER),
    SLOW_CALLS(CostRow.SLOW_CALLS_FIELD_NUMBER),
    LIMITED_CALLS(CostRow.LIMITED_CALLS_FIELD_NUMBER),
    TXN_WRITES(CostRow.TXN_WRITES_FIELD_NUMBER),
    TXN_READS(CostRow.TXN_READS_FIELD_NUMBER);

    static final Measure[] ALL = values();

    final int field;

    Measure(int field) {
        this.field = field;
    }
}
