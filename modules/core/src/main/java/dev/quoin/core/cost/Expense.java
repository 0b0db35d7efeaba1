package dev.quoin.core.cost;

/** The cost of one call or message, and the row that it belongs to. The table does not keep the object. */
public interface Expense {
    /** Returns the user's name, or an empty string. */
    String user();

    /** Returns the client's address, with or without a port. */
    String remoteAddress();

    /** Returns the {@linkplain CostKey#methodName name} of the method. */
    String methodName();

    /** Returns an array that begins with the key prefix. */
    byte[] key();

    int prefixLength();

    /** Adds the amounts. Runs under a lock of the table. */
    void addTo(Tally tally);
}
