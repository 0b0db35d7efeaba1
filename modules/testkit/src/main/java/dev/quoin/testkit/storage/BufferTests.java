package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.rule.Rule;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that a returned buffer stays unchanged for as long as the contract requires. */
@Rule("A cursor's buffers must stay valid until it moves, and the buffer from get until that view's next " + "get.")
public interface BufferTests extends StorageFixture {
    /** A record's key and value stay valid until the cursor moves, both before and after a sync. */
    @Test
    default void keyAndValueStayUntilTheCursorMoves() {
        try (StorageBackend backend = open()) {
            fill(backend);
            try (ReadView view = backend.openView()) {
                checkAll(view);
            }
            backend.sync();
            try (ReadView view = backend.openView()) {
                checkAll(view);
            }
        }
    }

    /** Keys and values stay valid in a transaction, for both stored records and the transaction's own writes. */
    @Test
    default void keyAndValueStayInATransaction() {
        try (StorageBackend backend = open()) {
            fill(backend);
            try (WriteTxn txn = backend.begin()) {
                for (int i = 0; i < 40; i += 2) {
                    Records.put(txn, ONE, key(i), value(i));
                }
                checkAll(txn);
            }
        }
    }

    /** A returned array stays unchanged after later reads and writes, and after its view is closed. */
    @Test
    @Rule("getArray must return the value in an array that never changes.")
    default void arraysStay() {
        try (StorageBackend backend = open()) {
            fill(backend);
            byte[] stored;
            try (ReadView view = backend.openView()) {
                stored = view.getArray(ONE, Records.bytes(key(1)));
                assertThat(view.getArray(ONE, Records.bytes("missing"))).isNull();
                assertThat(view.getArray(ONE, Records.bytes(key(2)))).isEqualTo(Records.bytes(value(2)));
            }
            try (WriteTxn txn = backend.begin()) {
                Records.put(txn, ONE, key(1), "later");
                assertThat(txn.getArray(ONE, Records.bytes(key(1)))).isEqualTo(Records.bytes("later"));
                txn.delete(ONE, Records.bytes(key(2)));
                assertThat(txn.getArray(ONE, Records.bytes(key(2)))).isNull();
                txn.commit(backend.appliedIndex());
            }
            assertThat(stored).isEqualTo(Records.bytes(value(1)));
        }
    }

    /** Views share no buffers, even if they show the same commit and one thread uses them. */
    @Test
    default void lookupsInOtherViewsLeaveBuffersValid() {
        try (StorageBackend backend = open()) {
            fill(backend);
            List<ReadView> views = Stream.generate(backend::openView).limit(40).toList();
            List<@Nullable ByteBuffer> values = new ArrayList<>();
            for (int i = 0; i < views.size(); i++) {
                values.add(views.get(i).get(ONE, Records.bytes(key(i))));
            }
            for (int i = 0; i < views.size(); i++) {
                assertThat(Records.text(values.get(i)))
                        .as("the result of get(), after get() on other views")
                        .isEqualTo(value(i));
                views.get(i).close();
            }
        }
    }

    private static void checkAll(ReadView view) {
        try (Cursor cursor = view.cursor(ONE, null, null);
                Cursor other = view.cursor(ONE, null, null)) {
            boolean on = cursor.first();
            for (int i = 0; i < 40; i++) {
                assertThat(on).isTrue();
                check(view, cursor, other, i);
                on = cursor.next();
            }
            assertThat(on).isFalse();
        }
    }

    private static void check(ReadView view, Cursor cursor, Cursor other, int i) {
        ByteBuffer key = cursor.key();
        ByteBuffer value = cursor.value();
        ByteBuffer got = view.get(ONE, Records.bytes(key(i)));
        other.first();
        other.key();
        other.value();
        other.last();
        other.key();
        other.value();
        assertThat(Records.text(key)).as("the key, after value()").isEqualTo(key(i));
        assertThat(Records.text(value)).as("the value, after get()").isEqualTo(value(i));
        assertThat(got).isNotNull();
        assertThat(Records.text(got))
                .as("the result of get(), after cursor moves")
                .isEqualTo(value(i));
        cursor.key();
        assertThat(Records.text(value)).as("the value, after key()").isEqualTo(value(i));
        ByteBuffer current = cursor.value();
        view.get(ONE, Records.bytes(key((i + 1) % 40)));
        assertThat(Records.text(current))
                .as("the value, after get() of another key")
                .isEqualTo(value(i));
    }

    private static void fill(StorageBackend backend) {
        try (WriteTxn txn = backend.begin()) {
            for (int i = 0; i < 40; i++) {
                Records.put(txn, ONE, key(i), value(i));
            }
            txn.commit(1);
        }
    }

    private static String key(int i) {
        return String.format("k%05d", i);
    }

    /** Returns a value. Most are as long as a key; some are too large for an engine's pages. */
    private static String value(int i) {
        return i % 10 == 9 ? String.format("v%05d", i).repeat(2000) : String.format("v%05d", i);
    }
}
