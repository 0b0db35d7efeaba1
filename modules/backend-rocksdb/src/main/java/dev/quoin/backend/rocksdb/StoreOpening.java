package dev.quoin.backend.rocksdb;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageException.Kind;
import dev.quoin.api.storage.Table;
import dev.quoin.backend.support.StorageErrors;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Opens a store, and rejects it if it is damaged. */
final class StoreOpening {
    private StoreOpening() {}

    /**
     * Opens the store in the context's directory.
     *
     * @param onlyReads true to change no file, unless a table must be created
     */
    static RocksdbBackend open(RocksdbConfig config, StorageBackendContext context, boolean onlyReads) {
        Path directory = context.directory().toAbsolutePath().normalize();
        // JNI passes modified UTF-8, which encodes these characters differently than the file system does.
        if (directory.toString().codePoints().anyMatch(Character::isSupplementaryCodePoint)) {
            throw new ConfigException(
                    "RocksDB cannot open " + directory + ": use a path without characters above U+FFFF, such as emoji");
        }
        NativeObjects natives = new NativeObjects();
        try {
            return open(config, directory, context, onlyReads, natives);
        } catch (RocksDBException e) {
            natives.close();
            throw Errors.of(directory, e);
        } catch (RuntimeException | Error e) {
            natives.close();
            throw e;
        }
    }

    private static RocksdbBackend open(
            RocksdbConfig config,
            Path directory,
            StorageBackendContext context,
            boolean onlyReads,
            NativeObjects natives)
            throws RocksDBException {
        List<Table> tables = context.tables();
        boolean present = isPresent(directory);
        DurableMark mark = natives.add(DurableMark.open(directory, present));
        RocksdbConfig onDisk = config.on(directory);
        NativeOptions options = new NativeOptions(onDisk, directory, natives);
        List<String> families = present ? stored(directory) : new ArrayList<>(List.of("default"));
        boolean readOnly = onlyReads && present;
        for (Table table : tables) {
            if (!families.contains(Families.nameOf(table))) {
                families.add(Families.nameOf(table));
                readOnly = false;
            }
        }
        options.database.setCreateMissingColumnFamilies(true);
        Set<String> rarelyRead =
                tables.stream().filter(Table::seldomRead).map(Families::nameOf).collect(Collectors.toSet());
        List<ColumnFamilyDescriptor> descriptors = families.stream()
                .map(name -> new ColumnFamilyDescriptor(
                        name.getBytes(StandardCharsets.UTF_8),
                        rarelyRead.contains(name) ? options.rarelyRead : options.tables))
                .toList();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        RocksDB db = natives.add(
                readOnly
                        ? RocksDB.openReadOnly(options.database, directory.toString(), descriptors, handles)
                        : RocksDB.open(options.database, directory.toString(), descriptors, handles));
        handles.forEach(natives::add);
        if (!readOnly) {
            Scratch.removeAll(directory);
        }
        if (!readOnly && onDisk.memtableSize() < config.memtableSize()) {
            growMemtables(db, handles, config.memtableSize());
        }
        RocksdbStore store =
                new RocksdbStore(db, Families.of(families, handles, tables), directory, new TombstoneDebts());
        DenseMode dense = new DenseMode(store, onDisk, tables, context.meters());
        return new RocksdbBackend(store, onDisk, options, dense, mark, applied(store, mark), readOnly, natives);
    }

    /**
     * Raises the memtable size after the store has been opened with small memtables, as is done on a small disk.
     *
     * <p>After a flush fails on a full disk, RocksDB waits until the free space is at least the size of a memtable. For
     * this check, RocksDB uses the memtable size that was set at open, so a small initial size lets it resume with less
     * free space. Once the size is raised, {@link DiskSpaceGuard} decides when to flush.
     */
    private static void growMemtables(RocksDB db, List<ColumnFamilyHandle> families, long size)
            throws RocksDBException {
        MutableColumnFamilyOptions larger =
                MutableColumnFamilyOptions.builder().setWriteBufferSize(size).build();
        for (ColumnFamilyHandle family : families) {
            db.setOptions(family, larger);
        }
    }

    private static long applied(RocksdbStore store, DurableMark mark) throws RocksDBException {
        byte[] stored = store.db().get(store.families().meta(), Families.APPLIED_KEY);
        long found = stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
        if (found < mark.index()) {
            throw new StorageException(
                    Kind.CORRUPT,
                    store.directory() + ": the manifest ends at index " + found + ", before " + mark.index()
                            + ", which was synced");
        }
        return found;
    }

    private static List<String> stored(Path directory) throws RocksDBException {
        try (Options options = new Options()) {
            List<String> names = new ArrayList<>();
            for (byte[] name : RocksDB.listColumnFamilies(options, directory.toString())) {
                names.add(new String(name, StandardCharsets.UTF_8));
            }
            if (!names.contains("default")) {
                requireReadableManifest(directory);
                throw new StorageException(
                        Kind.CORRUPT, directory.resolve("CURRENT") + ": the manifest it names is missing or damaged");
            }
            return names;
        }
    }

    /** Finds the I/O errors that {@link RocksDB#listColumnFamilies} hides behind an empty list. */
    private static void requireReadableManifest(Path directory) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "{CURRENT,MANIFEST-*}")) {
            for (Path file : files) {
                try (InputStream in = Files.newInputStream(file)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
            }
        } catch (IOException e) {
            throw StorageErrors.of(directory, e);
        }
    }

    /**
     * Returns true if the directory holds a store. Throws if the directory has store files but no CURRENT file. Without
     * this check, RocksDB would create an empty store in such a directory.
     */
    private static boolean isPresent(Path directory) {
        if (!Files.notExists(directory.resolve("CURRENT"))) {
            return true;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "{*.sst,MANIFEST-*}")) {
            for (Path file : files) {
                // RocksDB writes the first manifest before CURRENT, and replaces it before it stores any data.
                if (!file.endsWith("MANIFEST-000001")) {
                    throw new StorageException(
                            Kind.CORRUPT,
                            directory.resolve("CURRENT") + ": missing, but " + file.getFileName() + " exists");
                }
            }
        } catch (IOException e) {
            throw StorageErrors.of(directory, e);
        }
        return false;
    }
}
