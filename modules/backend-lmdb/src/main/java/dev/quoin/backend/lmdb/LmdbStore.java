package dev.quoin.backend.lmdb;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.api.support.Fsync;
import dev.quoin.api.support.SpaceReserve;
import dev.quoin.backend.lmdb.lib.Environment;
import dev.quoin.backend.lmdb.lib.Lmdb;
import dev.quoin.backend.lmdb.lib.ReadSlots;
import dev.quoin.backend.lmdb.lib.WriteTransaction;
import dev.quoin.backend.lmdb.page.DataFile;
import dev.quoin.backend.lmdb.page.LongKeys;
import dev.quoin.backend.lmdb.page.Meta;
import dev.quoin.backend.lmdb.page.Names;
import dev.quoin.backend.lmdb.page.PageChecksums;
import dev.quoin.backend.lmdb.page.Pages;
import dev.quoin.backend.lmdb.page.Tree;
import dev.quoin.backend.lmdb.page.TreeDiff;
import dev.quoin.backend.support.PendingWrites;
import dev.quoin.backend.support.StorageErrors;
import dev.quoin.backend.support.Volume;
import dev.quoin.backend.support.layered.BaseView;
import dev.quoin.backend.support.layered.Memtable;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The on-disk store beneath the memtable. Writes go through LMDB, which syncs on each commit. Reads go through
 * {@link Pages}.
 */
final class LmdbStore implements AutoCloseable {
    private static final int MIN_PAGES = 4096;
    /** Minimum number of bytes that a write adds to {@link Memtable#lastBytes}. */
    private static final int MIN_WRITE_BYTES = 64;

    private final Path directory;
    private final SpaceReserve volume = new SpaceReserve("the volume of the store");
    private final SpaceReserve sizeLimit = new SpaceReserve("the space within --lmdb-max-size");
    private final PageChecksums sums;
    private final Environment environment;
    private final long maxSize;
    private final Pages pages;
    private final int[] databases;
    private final int metaDatabase;
    private final List<Table> tables;
    private final LongKeys.Node[] tries;
    /** The name of each table's tree. */
    private final byte[][] treeOf;
    /** The sorted names of the tables, for {@link Names#CONVERTED}. */
    private final byte[] tableNames;

    private final ReadSlots slots;
    private volatile State state;
    /** The last transaction of {@link #releaseFreedPages}. Used only by {@link #apply}. */
    private long releasingTxnId = -1;

    /** The state visible to readers: the table roots after one transaction. */
    record State(Meta meta, long[] roots, long longRoot, long metaRoot, long usedPages) {}

    private LmdbStore(
            Path directory,
            PageChecksums sums,
            Environment environment,
            @Nullable DataFile found,
            List<Table> tables,
            LmdbConfig config) {
        this.directory = directory;
        this.sums = sums;
        this.environment = environment;
        this.maxSize = config.maxSize();
        this.tables = tables;
        this.tries = new LongKeys.Node[tables.size()];
        tables.forEach(table -> tries[table.ordinal()] = LongKeys.Node.root(Names.of(table)));
        this.treeOf = new byte[tables.size()][];
        tables.forEach(table -> treeOf[table.ordinal()] = Names.of(table));
        this.tableNames = String.join(
                        ",", tables.stream().map(Table::name).sorted().toList())
                .getBytes(StandardCharsets.US_ASCII);
        this.pages = new Pages(directory.resolve(DataFile.NAME), environment.map(), sums);
        Meta before = pages.newestMeta();
        if (found != null) {
            repairSums(found);
        } else {
            sums.stamp(before.txnId(), before.crc());
        }
        grow(before);
        sums.allocateTail(before.lastPage() + 1);
        this.databases = new int[tables.size()];
        this.metaDatabase = openDatabases(before);
        this.slots = new ReadSlots(environment, config.readers() + StorageBackend.RESERVED_VIEWS);
        this.state = readState(pages.newestMeta());
        convertBuckets();
    }

    /**
     * Opens the store in a directory that the caller has locked.
     *
     * @param otherTrees the number of trees that {@link #repeat} may write beyond those of the tables
     */
    static LmdbStore open(Lmdb lmdb, LmdbConfig config, Path directory, List<Table> tables, int otherTrees) {
        PageChecksums sums = null;
        Environment environment = null;
        try {
            sums = PageChecksums.open(directory);
            DataFile found = check(directory, sums);
            int readers = config.readers() + StorageBackend.RESERVED_VIEWS + ReadSlots.KEPT;
            // Map some space beyond the limit, because LMDB needs new pages even for deletions.
            long mapped = config.maxSize() + 2 * Volume.kept(config.maxSize());
            if (found == null) {
                DataFile.create(directory, mapped);
            }
            environment = Environment.open(lmdb, directory, mapped, tables.size() + 2 + otherTrees, readers);
            syncFiles(directory);
            return new LmdbStore(directory, sums, environment, found, tables, config);
        } catch (RuntimeException | Error e) {
            if (environment != null) {
                environment.close();
            }
            if (sums != null) {
                sums.close();
            }
            throw e;
        }
    }

    /** Syncs the data file before a stamp refers to it. LMDB does not sync the meta pages of a new file. */
    private static void syncFiles(Path directory) {
        try {
            Fsync.file(directory.resolve(DataFile.NAME));
            Fsync.directory(directory);
        } catch (IOException e) {
            throw StorageErrors.of(directory, e);
        }
    }

    /**
     * Checks that the data file and the checksum file either both exist or are both absent. As an exception, a data
     * file may lack checksums if nothing was ever written to it.
     */
    private static @Nullable DataFile check(Path directory, PageChecksums sums) {
        boolean present = DataFile.isPresent(directory);
        if (!present && sums.txnId() > 0) {
            throw StorageErrors.corrupt(directory.resolve(DataFile.NAME), "missing");
        }
        if (present && sums.txnId() < 0) {
            DataFile.discardUnused(directory);
            return null;
        }
        return present && sums.txnId() >= 0 ? DataFile.check(directory, sums) : null;
    }

    /**
     * Recomputes the checksums that a crash left out of date. This is necessary if the process crashed after LMDB
     * committed a transaction but before the checksum file recorded it. The previous state is still intact, so
     * comparing the two states reveals which pages the transaction wrote.
     */
    private void repairSums(DataFile found) {
        grow(found.newest());
        if (found.before() != null) {
            TreeDiff.sum(pages, found.before(), found.newest());
            sums.stamp(found.newest().txnId(), found.newest().crc());
        }
    }

    private void grow(Meta meta) {
        sums.grow(meta.lastPage() + 1);
        pages.grow(meta.lastPage() + 1);
    }

    private int openDatabases(Meta before) {
        // LMDB reads the whole main tree here, so verify its checksums first.
        Tree.forEach(pages, before.main().root(), node -> {});
        Tree.forEach(pages, before.free().root(), pages::value);
        try (WriteTransaction txn = environment.write()) {
            for (Table table : tables) {
                databases[table.ordinal()] = txn.openDatabase(Names.of(table));
            }
            int meta = txn.openDatabase(Names.META);
            txn.commit();
            Meta after = pages.newestMeta();
            if (after.txnId() != before.txnId()) {
                publish(before, after);
            }
            return meta;
        }
    }

    private void publish(Meta before, Meta after) {
        grow(after);
        TreeDiff.sum(pages, before, after);
        sums.stamp(after.txnId(), after.crc());
    }

    private State readState(Meta meta) {
        long[] roots = new long[tables.size()];
        long used = meta.free().pages() + meta.main().pages();
        for (Table table : tables) {
            Meta.Db tree = Names.find(pages, meta, Names.of(table));
            roots[table.ordinal()] = tree.root();
            used += tree.pages();
        }
        Meta.Db longKeys = Names.find(pages, meta, Names.LONG);
        long metaRoot = Names.find(pages, meta, Names.META).root();
        return new State(meta, roots, longKeys.root(), metaRoot, used + longKeys.pages());
    }

    /**
     * Converts the long keys of format 1. The search for them reads all keys, so it is skipped if the last transaction
     * recorded that these tables have none. Versions that write buckets do not update that record.
     */
    private void convertBuckets() {
        long record = Tree.find(pages, state.metaRoot, Names.CONVERTED);
        if (record >= 0 && pages.value(record).mismatch(converted(state.meta.txnId())) < 0) {
            return;
        }
        long largest = Arrays.stream(state.roots)
                .map(root -> BucketConversion.largest(pages, root))
                .max()
                .orElse(0);
        if (largest == 0) {
            return;
        }
        // Check before the first write changes the format, so that the earlier version can still open the store.
        long needed = largest + Math.min(largest, BucketConversion.STEP_BYTES);
        long free = Volume.usable(directory) + fileBytes() - inUseBytes();
        if (free < needed) {
            throw new StorageException(
                    StorageException.Kind.FULL,
                    "cannot convert the long keys in " + directory + " to format 2: that needs "
                            + Math.ceilDiv(needed, 1 << 20)
                            + " MiB of free disk space; free some space, or start the earlier version and compact");
        }
        for (Table table : tables) {
            int ordinal = table.ordinal();
            BucketConversion conversion = new BucketConversion(pages);
            while (conversion.hasMore(state.roots[ordinal])) {
                transact(BucketConversion.STEP_BYTES, txn -> {
                    TreeWriter tree = tableTree(txn, ordinal, _ -> {});
                    conversion.step(tree, new TableWriter(pages, tries[ordinal], tree, longTree(txn, _ -> {})));
                });
            }
        }
    }

    private MemorySegment converted(long txnId) {
        return MemorySegment.ofArray(ByteBuffer.allocate(Long.BYTES + tableNames.length)
                .putLong(txnId)
                .put(tableNames)
                .array());
    }

    long appliedIndex() {
        long node = Tree.find(pages, state.metaRoot, Names.APPLIED);
        return node < 0 ? 0 : pages.value(node).asByteBuffer().getLong();
    }

    BaseView openView() {
        return view(slots.take());
    }

    boolean hasViews() {
        return slots.isAnyTaken();
    }

    BaseView openWriterView() {
        return view(slots.takeForWriter());
    }

    private BaseView view(ReadSlots.Slot slot) {
        // Take the reader slot before reading the state. While the slot is held, LMDB reuses no pages of the current
        // state or of any later state.
        return new LmdbView(pages, tries, state, slots, slot);
    }

    /** Applies a memtable, and passes the resulting writes to the journal. If it throws, they may be uncommitted. */
    void apply(Memtable writes, long appliedIndex, Consumer<TreeWrite> journal) {
        requireBound(writes);
        try {
            write(writes, appliedIndex, journal);
        } catch (StorageException e) {
            // If only the checksums did not fit, the rows are committed, and must not get the old applied index.
            if (e.kind() != StorageException.Kind.FULL
                    || state.meta.txnId() == releasingTxnId
                    || pages.newestMeta().txnId() != state.meta.txnId()) {
                throw e;
            }
            releaseFreedPages();
            write(writes, appliedIndex, journal);
        }
    }

    /**
     * Commits a transaction that changes no record. LMDB reuses the pages that transaction N frees only from N+2 on, so
     * N+1 would fail forever if it needed them.
     */
    private void releaseFreedPages() {
        long index = appliedIndex();
        transact(0, txn -> writeMeta(txn, index));
        releasingTxnId = state.meta.txnId();
    }

    private void write(Memtable writes, long appliedIndex, Consumer<TreeWrite> journal) {
        transact(writes.lastBytes(), txn -> {
            TreeWriter longKeys = longTree(txn, journal);
            for (int ordinal = 0; ordinal < writes.tables(); ordinal++) {
                TreeWriter tree = tableTree(txn, ordinal, journal);
                TableWriter rows = new TableWriter(pages, tries[ordinal], tree, longKeys);
                writes.forEach(
                        ordinal,
                        (key, value) ->
                                rows.write(key, value == PendingWrites.REMOVED ? null : MemorySegment.ofArray(value)));
                rows.finish();
            }
            writeMeta(txn, appliedIndex);
        });
    }

    /** Returns the names of all trees that hold rows, including those of tables that are not open. */
    List<byte[]> treeNames() {
        List<byte[]> names = new ArrayList<>();
        Tree.forEach(
                pages,
                state.meta.main().root(),
                node -> names.add(pages.key(node).toArray(ValueLayout.JAVA_BYTE)));
        names.removeIf(name -> Arrays.equals(name, Names.META));
        return names;
    }

    long root(byte[] tree) {
        return Names.find(pages, state.meta, tree).root();
    }

    Pages pages() {
        return pages;
    }

    /** Commits writes that come from another store's trees. */
    void repeat(List<TreeWrite> writes, long appliedIndex) {
        transact(writes.stream().mapToLong(LmdbStore::bytes).sum(), txn -> {
            Map<byte[], TreeWriter> trees = new TreeMap<>(Arrays::compare);
            for (TreeWrite write : writes) {
                trees.computeIfAbsent(write.tree(), name -> tree(txn, name, _ -> {}))
                        .write(write.key(), write.value());
            }
            writeMeta(txn, appliedIndex);
        });
    }

    /** Estimates the bytes that a write takes. */
    static long bytes(TreeWrite write) {
        MemorySegment value = write.value();
        return MIN_WRITE_BYTES + write.key().length + (value == null ? 0 : value.byteSize());
    }

    private void writeMeta(WriteTransaction txn, long appliedIndex) {
        TreeWriter meta = new TreeWriter(pages, Names.META, state.metaRoot, txn, () -> metaDatabase, _ -> {});
        byte[] index = ByteBuffer.allocate(Long.BYTES).putLong(appliedIndex).array();
        meta.write(Names.APPLIED, MemorySegment.ofArray(index));
        meta.write(Names.CONVERTED, converted(state.meta.txnId() + 1));
    }

    private TreeWriter tableTree(WriteTransaction txn, int ordinal, Consumer<TreeWrite> journal) {
        return new TreeWriter(pages, treeOf[ordinal], state.roots[ordinal], txn, () -> databases[ordinal], journal);
    }

    private TreeWriter longTree(WriteTransaction txn, Consumer<TreeWrite> journal) {
        return tree(txn, Names.LONG, journal);
    }

    /** Returns the writer for any tree. The store keeps format 1 until the first long key is written. */
    private TreeWriter tree(WriteTransaction txn, byte[] name, Consumer<TreeWrite> journal) {
        IntSupplier opener = () -> {
            if (Arrays.equals(name, Names.LONG)) {
                sums.requireLongKeysFormat();
            }
            return txn.openDatabase(name);
        };
        return new TreeWriter(pages, name, root(name), txn, opener, journal);
    }

    /** Runs and commits a transaction that writes about the given number of bytes. */
    private void transact(long bytes, Consumer<WriteTransaction> writes) {
        State before = state;
        // Grow the checksum file before LMDB commits. If the file were grown afterward, a full disk could prevent
        // writing the checksums of committed pages.
        sums.grow(before.meta.lastPage() + pagesFor(bytes, before));
        Tree.forEach(pages, before.meta.free().root(), pages::value);
        slots.beforeWrite();
        try (WriteTransaction txn = environment.write()) {
            writes.accept(txn);
            txn.commit();
        }
        publish(before.meta, pages.newestMeta());
        state = readState(pages.newestMeta());
        slots.afterWrite();
    }

    /**
     * Rejects writes that would exceed the size limit. Batches that put few bytes are still accepted, so that deletions
     * can free space.
     */
    private void requireBound(Memtable writes) {
        long allowed = Math.max(maxSize - inUseBytes(), Volume.kept(maxSize));
        if (writes.lastBytes() > allowed && putBytes(writes) > allowed) {
            throw new StorageException(
                    StorageException.Kind.FULL,
                    directory.resolve(DataFile.NAME) + ": would grow beyond " + maxSize
                            + " bytes (raise --lmdb-max-size)");
        }
    }

    private static long putBytes(Memtable writes) {
        long[] bytes = {0};
        for (int ordinal = 0; ordinal < writes.tables(); ordinal++) {
            writes.forEach(ordinal, (key, value) -> {
                if (value != PendingWrites.REMOVED) {
                    bytes[0] += MIN_WRITE_BYTES + key.length + value.length;
                }
            });
        }
        return bytes[0];
    }

    private long fileBytes() {
        return (state.meta.lastPage() + 1) * Pages.SIZE;
    }

    /**
     * Returns an upper bound on the pages that the writes need: one copy of each changed page, plus pages for the
     * written data itself.
     */
    private static long pagesFor(long bytes, State before) {
        return MIN_PAGES + Math.min(bytes / MIN_WRITE_BYTES, before.usedPages) + 4 * bytes / Pages.SIZE;
    }

    long diskBytes() {
        try {
            return (state.meta.lastPage() + 1) * Pages.SIZE + Files.size(directory.resolve(PageChecksums.NAME));
        } catch (IOException e) {
            throw StorageErrors.of(directory, e);
        }
    }

    long inUseBytes() {
        return state.usedPages * Pages.SIZE;
    }

    /**
     * Returns the available bytes, including freed pages. Like {@link Volume}, this keeps part of the size limit in
     * reserve.
     */
    long room() {
        long free = fileBytes() - inUseBytes();
        long left = sizeLimit.available(maxSize - inUseBytes(), Volume.kept(maxSize));
        long reserve = Volume.kept(directory.toFile().getTotalSpace());
        return Math.min(left, volume.available(Volume.usable(directory) + free, reserve));
    }

    void checkpoint(Path target) {
        Path copy = target.toAbsolutePath().normalize();
        try {
            Files.createDirectory(copy);
            Fsync.directory(copy.resolve(".."));
            for (String name : List.of(DataFile.NAME, PageChecksums.NAME)) {
                copy(directory.resolve(name), copy.resolve(name));
            }
            Fsync.directory(copy);
        } catch (IOException e) {
            throw StorageErrors.of(copy, e);
        }
    }

    /** Copies and syncs a file. There are no concurrent writes, because apply and checkpoint never overlap. */
    private static void copy(Path from, Path to) throws IOException {
        Files.copy(from, to);
        Fsync.file(to);
    }

    @Override
    public void close() {
        slots.close();
        environment.close();
        sums.close();
    }
}
