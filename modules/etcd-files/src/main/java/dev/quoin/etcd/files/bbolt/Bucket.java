package dev.quoin.etcd.files.bbolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A bucket: rows sorted by key, some of which may be nested buckets. Thread-safe. */
public final class Bucket {
    private final PageFile file;
    private final long root;
    private final @Nullable Page inline;

    private Bucket(PageFile file, long root, @Nullable Page inline) {
        this.file = file;
        this.root = root;
        this.inline = inline;
    }

    static Bucket root(PageFile file) {
        return new Bucket(file, file.meta().root(), null);
    }

    /**
     * Creates a nested bucket from the value of its entry in the parent bucket.
     *
     * @param holder the ID of the page that contains the entry
     */
    static Bucket of(PageFile file, long holder, ByteBuffer value) throws BboltException {
        if (value.remaining() < Format.BUCKET_HEADER) {
            throw new BboltException(
                    file.path(), holder, "has a bucket of " + value.remaining() + " bytes, expected 16 or more");
        }
        ByteBuffer header = value.slice().order(ByteOrder.LITTLE_ENDIAN);
        long root = header.getLong(0);
        if (root == 0) {
            ByteBuffer page = header.slice(Format.BUCKET_HEADER, header.limit() - Format.BUCKET_HEADER);
            return new Bucket(file, 0, PageReader.inline(file.path(), holder, page));
        }
        file.requireInside(root, "the root of a bucket on page " + holder);
        return new Bucket(file, root, null);
    }

    /** Returns a cursor positioned before the first row. */
    public BucketCursor rows() {
        return new BucketCursor(file, this);
    }

    /** Returns a cursor positioned before the first row of one of this bucket's {@linkplain #leaves leaves}. */
    public BucketCursor rows(Leaf leaf) throws IOException {
        BucketCursor cursor = rows();
        if (leaf.page() != 0) {
            cursor.limitTo(leaf);
        }
        return cursor;
    }

    /**
     * Visits the leaves, but reads only the first. A caller that needs no key order can sort them by page ID, and then
     * read the file sequentially.
     */
    public void leaves(Consumer<Leaf> visitor) throws IOException {
        rows().leaves(visitor);
    }

    /** Returns the value of a key, or null if the key is absent or names a bucket. */
    public byte @Nullable [] get(byte[] key) throws IOException {
        BucketCursor cursor = rows();
        boolean found = cursor.seek(key) && !cursor.isBucket() && cursor.key().equals(ByteBuffer.wrap(key));
        return found ? Bytes.copy(cursor.value()) : null;
    }

    /** Returns the nested bucket with this name, or null. */
    public @Nullable Bucket bucket(byte[] name) throws IOException {
        BucketCursor cursor = rows();
        boolean found = cursor.seek(name) && cursor.isBucket() && cursor.key().equals(ByteBuffer.wrap(name));
        return found ? cursor.bucket() : null;
    }

    Page rootPage() throws IOException {
        return inline != null ? inline : file.page(root);
    }

    boolean isInline() {
        return inline != null;
    }
}
