package dev.quoin.etcd.files.bbolt;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes a bbolt file sequentially in one pass over the rows, with only a few pages in memory. Not thread-safe.
 *
 * <p>The first three pages contain the page count and the root page of every bucket, but they must be written before
 * any row is read. The layout is therefore computed from upper bounds on the bucket sizes: each bucket gets a
 * {@link Region} that is certain to hold its rows, with the root at a fixed position. Unused pages go on the free list
 * at the end of the file, as they do in bbolt after deletions. With 64 KiB leaves, about 3% of the pages are unused.
 *
 * <p>The alternative is an extra pass to count pages. That would double the cost of a backup, because the rows of
 * etcd's {@code key} bucket must be brought into revision order. Computing the upper bounds is cheaper, because it
 * needs only the sizes of the rows, which can be read in any order.
 */
public final class BboltStream implements AutoCloseable {
    private static final long ROOT_LEAF = Format.META_PAGES;
    private static final int INLINE_SIZE = Format.BUCKET_HEADER + Format.PAGE_HEADER;

    private final List<BucketSource> buckets;
    private final List<Region> regions = new ArrayList<>();
    private final FreePages free;
    private final long rootLeafPages;
    private @Nullable TreeWriter writing;
    private int begun;
    private Stage stage = Stage.META;

    private enum Stage {
        META,
        ROOT,
        REGIONS,
        FREE_LIST,
        END
    }

    /** Computes the file layout without reading any rows. */
    public BboltStream(List<? extends BucketSource> sources) {
        this.buckets = new ArrayList<>(sources);
        buckets.sort(Comparator.comparing(source -> ByteBuffer.wrap(source.name()), Bytes::compare));
        long rootLeaf = Format.PAGE_HEADER;
        for (BucketSource bucket : buckets) {
            rootLeaf += Format.ELEMENT + bucket.name().length + INLINE_SIZE;
        }
        this.rootLeafPages = Region.pagesFor(rootLeaf);
        long next = ROOT_LEAF + rootLeafPages;
        long mostFree = 0;
        for (BucketSource bucket : buckets) {
            Region region = Region.of(next, bucket.size(), bucket.detached());
            regions.add(region);
            mostFree += region.mostFree() - bucket.detached().pages();
            next = region.end();
        }
        this.free = new FreePages(next, mostFree);
    }

    /** Returns the file size in bytes, which is known before the first row is read. */
    public long size() {
        return free.end() * Format.PAGE_SIZE;
    }

    /**
     * Returns the next whole pages, which are valid until the next call, or null at the end of the file.
     *
     * @throws IllegalStateException if a source exceeds its declared size bounds or its keys are not ascending
     */
    public @Nullable ByteBuffer next() {
        return switch (stage) {
            case META -> {
                stage = Stage.ROOT;
                yield metaPages();
            }
            case ROOT -> {
                stage = Stage.REGIONS;
                yield rootLeaf();
            }
            case REGIONS -> nextOfRegions();
            case FREE_LIST -> free.next();
            case END -> null;
        };
    }

    private @Nullable ByteBuffer nextOfRegions() {
        while (writing != null || begun < buckets.size()) {
            TreeWriter tree = writing;
            if (tree == null) {
                tree = new TreeWriter(buckets.get(begun), regions.get(begun), free);
                writing = tree;
                begun++;
            }
            ByteBuffer chunk = tree.next();
            if (chunk != null) {
                return chunk;
            }
            writing = null;
        }
        stage = Stage.FREE_LIST;
        return free.next();
    }

    /**
     * Encodes the two meta pages, both of which are valid. The first has the higher transaction ID, so bbolt's next
     * commit overwrites the second.
     */
    private ByteBuffer metaPages() {
        ByteBuffer both =
                ByteBuffer.allocate(Format.META_PAGES * Format.PAGE_SIZE).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < Format.META_PAGES; i++) {
            both.position(i * Format.PAGE_SIZE);
            both.putLong(i).putShort((short) Format.META).putShort((short) 0).putInt(0);
            new Meta(Format.PAGE_SIZE, ROOT_LEAF, 0, free.start(), free.end(), Format.META_PAGES - i).write(both);
        }
        return both.clear();
    }

    private ByteBuffer rootLeaf() {
        PageWriter leaf = new PageWriter();
        for (int i = 0; i < buckets.size(); i++) {
            leaf.row(Format.BUCKET, ByteBuffer.wrap(buckets.get(i).name()), bucketValue(regions.get(i)));
        }
        return leaf.leaf(ROOT_LEAF, rootLeafPages);
    }

    /** Encodes the value of a bucket's entry in the root bucket. An empty bucket is stored inline as an empty leaf. */
    private static ByteBuffer bucketValue(Region region) {
        ByteBuffer value = ByteBuffer.allocate(region.isEmpty() ? INLINE_SIZE : Format.BUCKET_HEADER)
                .order(ByteOrder.LITTLE_ENDIAN);
        if (region.isEmpty()) {
            value.putShort(Format.BUCKET_HEADER + 8, (short) Format.LEAF);
        } else {
            value.putLong(region.root());
        }
        return value.clear();
    }

    @Override
    public void close() {
        stage = Stage.END;
        if (writing != null) {
            writing.close();
            writing = null;
        }
        buckets.forEach(BucketSource::close);
    }
}
