package dev.quoin.backend.support.layered;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Table;
import dev.quoin.backend.support.PendingWrites;
import dev.quoin.backend.support.Writes;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A view's cursor among the writes of later commits, as when a hash runs beside a compaction. */
class MemtableTest {
    private static final Table TABLE = new Table(0, "one");
    private static final int KEYS = 200_000;

    /** Passing the later writes at every step would take about an hour. */
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void cursorPassesLaterWritesOnce() {
        Memtable memtable = new Memtable(1);
        PendingWrites visible = new PendingWrites(1);
        visible.put(TABLE, key(KEYS / 2), key(0));
        memtable.add(visible, 1);
        PendingWrites later = new PendingWrites(1);
        for (int i = 0; i < KEYS; i++) {
            later.delete(TABLE, key(i));
        }
        memtable.add(later, 2);

        Writes writes = memtable.within(TABLE, null, null, 1);
        for (int i = 0; i < KEYS; i++) {
            assertThat(writes.ceiling(key(i)) != null).isEqualTo(i <= KEYS / 2);
            assertThat(writes.higher(key(i)) != null).isEqualTo(i < KEYS / 2);
        }
        for (int i = KEYS; i >= 0; i--) {
            assertThat(writes.lower(key(i)) != null).isEqualTo(i > KEYS / 2);
        }
        assertThat(writes.higher(key(0))).isNotNull();
        assertThat(writes.lower(key(KEYS))).isNotNull();
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }
}
