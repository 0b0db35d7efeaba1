package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.FileTransfer;
import dev.quoin.api.storage.FileTransfer.StoreFile;
import dev.quoin.backend.support.StorageErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Pins the files of the flushed state with hard links. Data files are immutable, and the manifest only grows, so its
 * current size marks the state. RocksDB's checkpoint is not used, because it copies all data if it cannot link.
 */
final class FileExport implements FileTransfer.Export {
    private final Path links;
    private final List<StoreFile> files = new ArrayList<>();

    FileExport(RocksdbStore store) {
        links = Scratch.create(store.directory());
        try {
            store.db().disableFileDeletions();
            try {
                link(store.directory(), store.db().getLiveFiles(false));
            } finally {
                store.db().enableFileDeletions();
            }
        } catch (RocksDBException e) {
            close();
            throw store.error(e);
        } catch (IOException e) {
            close();
            throw StorageErrors.of(links, e);
        }
    }

    private void link(Path directory, RocksDB.LiveFiles live) throws IOException {
        for (String path : live.files) {
            String name = path.substring(path.lastIndexOf('/') + 1);
            if (FileImport.isTransferred(name)) {
                Path link = Files.createLink(links.resolve(name), directory.resolve(name));
                files.add(new StoreFile(
                        name, name.startsWith(FileImport.MANIFEST) ? live.manifestFileSize : Files.size(link)));
            }
        }
        for (String marker : FileImport.MARKERS) {
            if (Files.exists(directory.resolve(marker))) {
                files.add(new StoreFile(marker, 0));
            }
        }
    }

    @Override
    public List<StoreFile> files() {
        return List.copyOf(files);
    }

    @Override
    public void read(StoreFile file, long position, ByteBuffer target) {
        if (!target.hasRemaining()) {
            return;
        }
        Path path = links.resolve(file.name());
        try (FileChannel channel = FileChannel.open(path)) {
            channel.position(position);
            while (target.hasRemaining()) {
                if (channel.read(target) < 0) {
                    throw StorageErrors.corrupt(path, "truncated");
                }
            }
        } catch (IOException e) {
            throw StorageErrors.of(path, e);
        }
    }

    @Override
    public void close() {
        Scratch.remove(links);
    }
}
