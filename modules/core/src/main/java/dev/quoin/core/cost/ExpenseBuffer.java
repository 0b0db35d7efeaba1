package dev.quoin.core.cost;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.core.caller.Hosts;
import java.util.Arrays;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sums the expenses of one thread, or of a few. Finding a row compares the names in place, so only a row's first
 * expense allocates. The lock is contended only when the buffer is drained, or if two busy threads share it.
 */
final class ExpenseBuffer {
    static final int MAX_ROWS = 256;

    private static final int SLOTS = 2 * MAX_ROWS;
    private static final int SHIFT = Integer.numberOfLeadingZeros(SLOTS - 1);
    private static final @Nullable Row[] EMPTY = new Row[0];

    private final BiConsumer<CostKey, Tally> sink;

    /** A hash table with linear probing. It has no slots until the first expense after a drain. */
    @GuardedBy("this")
    private @Nullable Row[] slots = EMPTY;

    @GuardedBy("this")
    private int size;

    private static final class Row {
        final int hash;
        final String user;
        final String address;
        final int hostLength;
        final String method;
        final byte[] prefix;
        final Tally tally = new Tally();

        Row(int hash, Expense first, int hostLength) {
            this.hash = hash;
            this.user = first.user();
            this.address = first.remoteAddress();
            this.hostLength = hostLength;
            this.method = first.methodName();
            this.prefix = Arrays.copyOf(first.key(), first.prefixLength());
        }

        boolean matches(Expense expense, String otherAddress, int otherHostLength) {
            return method.equals(expense.methodName())
                    && user.equals(expense.user())
                    && hostLength == otherHostLength
                    && address.regionMatches(0, otherAddress, 0, hostLength)
                    && Arrays.equals(prefix, 0, prefix.length, expense.key(), 0, expense.prefixLength());
        }
    }

    /** Creates a buffer that passes its rows to {@code sink}, under its own lock, when it is full or drained. */
    ExpenseBuffer(BiConsumer<CostKey, Tally> sink) {
        this.sink = sink;
    }

    synchronized void add(Expense expense) {
        if (slots.length == 0) {
            slots = new Row[SLOTS];
        }
        String address = expense.remoteAddress();
        int hostLength = Hosts.lengthWithoutPort(address);
        int hash = hash(expense, address, hostLength);
        int slot = hash >>> SHIFT;
        Row row = slots[slot];
        while (row != null && !(row.hash == hash && row.matches(expense, address, hostLength))) {
            slot = (slot + 1) & (SLOTS - 1);
            row = slots[slot];
        }
        if (row == null) {
            row = new Row(hash, expense, hostLength);
            slots[slot] = row;
            size++;
        }
        expense.addTo(row.tally);
        if (size == MAX_ROWS) {
            drain();
        }
    }

    private static int hash(Expense expense, String address, int hostLength) {
        int hash = 31 * expense.user().hashCode() + expense.methodName().hashCode();
        for (int i = 0; i < hostLength; i++) {
            hash = 31 * hash + address.charAt(i);
        }
        byte[] key = expense.key();
        int prefixLength = expense.prefixLength();
        for (int i = 0; i < prefixLength; i++) {
            hash = 31 * hash + key[i];
        }
        // Spreads similar names over the high bits, which choose the slot.
        return hash * 0x9E3779B9;
    }

    synchronized void drain() {
        for (Row row : slots) {
            if (row != null) {
                sink.accept(CostKey.of(row.user, row.address, row.method, row.prefix, row.prefix.length), row.tally);
            }
        }
        slots = EMPTY;
        size = 0;
    }
}
