package dev.quoin.backend.support.sealed;

import dev.quoin.backend.support.sealed.Item.Outside;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * An immutable decrypted page. A page starts with the item count, the offset of each item, and the end offset of the
 * last item. Each of these numbers takes 4 bytes. The items follow, in key order.
 */
final class Page {
    /**
     * Pages above this size are split. A page of this size, plus its encryption overhead, fits in a file system page.
     */
    static final int MAX_BYTES = 4000;

    /** Pages below this size are merged with a sibling when they are written. */
    static final int MIN_BYTES = MAX_BYTES / 4;

    static final Page EMPTY = new Page(0, encode(List.of()));

    private static final int OFFSETS = Integer.BYTES;

    private final long number;
    private final byte[] bytes;
    private final ByteBuffer fields;
    private final int count;

    Page(long number, byte[] bytes) {
        this.number = number;
        this.bytes = bytes;
        this.fields = ByteBuffer.wrap(bytes);
        this.count = fields.getInt(0);
    }

    static byte[] encode(List<Item> items) {
        int start = OFFSETS + (items.size() + 1) * Integer.BYTES;
        ByteBuffer page = ByteBuffer.allocate(start + bytesOf(items) - items.size() * Integer.BYTES);
        page.putInt(items.size());
        int next = start;
        for (Item item : items) {
            page.putInt(next);
            next += item.size();
        }
        page.putInt(next);
        for (Item item : items) {
            page.put(item.source(), item.at(), item.size());
        }
        return page.array();
    }

    /** Returns the bytes that the items occupy in a page, including their offsets. */
    static int bytesOf(List<Item> items) {
        int bytes = 0;
        for (Item item : items) {
            bytes += item.size() + Integer.BYTES;
        }
        return bytes;
    }

    long number() {
        return number;
    }

    int bytes() {
        return bytes.length;
    }

    int count() {
        return count;
    }

    private int offset(int item) {
        return fields.getInt(OFFSETS + item * Integer.BYTES);
    }

    private int keyLength(int offset) {
        return Short.toUnsignedInt(fields.getShort(offset));
    }

    int compare(int item, byte[] key) {
        int at = offset(item);
        int begin = at + Item.PREFIX;
        return Arrays.compareUnsigned(bytes, begin, begin + keyLength(at), key, 0, key.length);
    }

    /** Returns the index of the first item whose key is at least {@code key}, or {@link #count} if there is none. */
    int ceiling(byte[] key) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (compare(middle, key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the index of the item whose child page covers the key. */
    int toward(byte[] key) {
        int ceiling = ceiling(key);
        return ceiling < count && compare(ceiling, key) == 0 ? ceiling : Math.max(0, ceiling - 1);
    }

    ByteBuffer key(int item) {
        int at = offset(item);
        return slice(at + Item.PREFIX, keyLength(at));
    }

    boolean isOutside(int item) {
        return Item.isOutside(fields.getInt(offset(item) + Short.BYTES));
    }

    Outside outside(int item) {
        int at = valueAt(item);
        return new Outside(fields.getInt(at), fields.getLong(at + Integer.BYTES));
    }

    /** Returns the page number of an item's child. */
    long child(int item) {
        return fields.getLong(valueAt(item));
    }

    ByteBuffer value(int item) {
        return slice(valueAt(item), Item.valueLength(fields.getInt(offset(item) + Short.BYTES)));
    }

    private int valueAt(int item) {
        int at = offset(item);
        return at + Item.PREFIX + keyLength(at);
    }

    private ByteBuffer slice(int from, int length) {
        return ByteBuffer.wrap(bytes, from, length).slice();
    }

    Item item(int item) {
        int at = offset(item);
        return new Item(bytes, at, offset(item + 1) - at);
    }
}
