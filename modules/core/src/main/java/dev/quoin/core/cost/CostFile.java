package dev.quoin.core.cost;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Seal;
import dev.quoin.api.internal.CostSlot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ring of {@link CostSlot}s in a member's data directory. It is never synced. Used by one thread. */
final class CostFile {
    private static final Logger LOG = LoggerFactory.getLogger(CostFile.class);

    /** The file does not grow into the last free space, which the log and the store need to recover. */
    private static final long MIN_FREE_BYTES = 1 << 20;

    private final Disk disk;
    private final Path directory;
    private final Path path;
    private final long memberId;
    private @Nullable Seal seal;

    /** The position and the number of the newest minute. */
    private int newest = -1;

    private long newestNumber = -1;

    CostFile(Disk disk, Path directory, long memberId) {
        this.disk = disk;
        this.directory = directory;
        this.path = directory.resolve(CostSlot.FILE);
        this.memberId = memberId;
    }

    /**
     * Returns this member's readable minutes, oldest first. If any other content exists, or a slot is not encrypted as
     * a new one would be, writes the whole file again. That removes plaintext and the need for an old key.
     */
    List<CostSlot> load() throws IOException {
        if (!disk.exists(path)) {
            return List.of();
        }
        Map<Long, CostSlot> minutes = new TreeMap<>();
        boolean isCurrent = true;
        String problem = null;
        try (DiskFile file = disk.openForRead(path)) {
            ByteBuffer bytes = ByteBuffer.allocate(CostSlot.BYTES);
            for (int i = 0; i < CostSlot.SLOTS && file.read(bytes.clear(), (long) i * CostSlot.BYTES) > 0; i++) {
                try {
                    CostSlot.Decoded found =
                            CostSlot.decode(path, Arrays.copyOf(bytes.array(), bytes.position()), disk.sealing());
                    if (found != null && found.slot().memberId() == memberId) {
                        minutes.put(found.slot().number(), found.slot());
                        newest = found.slot().number() > newestNumber ? i : newest;
                        newestNumber = Math.max(newestNumber, found.slot().number());
                        isCurrent &= found.isCurrent();
                    } else {
                        isCurrent &= found == null;
                    }
                } catch (IOException e) {
                    problem = e.getMessage();
                    isCurrent = false;
                }
            }
        }
        if (problem != null) {
            LOG.atWarn().addKeyValue("error", problem).log("dropping saved costs that cannot be read");
        }
        if (!isCurrent) {
            try {
                rewrite(minutes.values());
            } catch (IOException e) {
                LOG.atWarn().addKeyValue("error", e.toString()).log("cannot write the saved costs again");
            }
        }
        return List.copyOf(minutes.values());
    }

    private void rewrite(Collection<CostSlot> minutes) throws IOException {
        try (DiskFile file = disk.open(path)) {
            file.setSize(0);
        }
        newest = -1;
        newestNumber = -1;
        for (CostSlot minute : minutes) {
            write(minute);
        }
    }

    /** Replaces the newest minute if it has the same number, and otherwise the oldest. */
    void save(CostSlot minute) throws IOException {
        if (disk.room(directory) < MIN_FREE_BYTES) {
            throw new IOException("the volume of " + path + " is nearly full");
        }
        write(minute);
    }

    private void write(CostSlot minute) throws IOException {
        if (seal == null) {
            seal = CostSlot.newSeal(disk.sealing());
        }
        byte[] bytes = minute.encode(seal);
        if (bytes.length > CostSlot.BYTES) {
            throw new IOException("a minute of " + bytes.length + " bytes does not fit into a slot of " + path);
        }
        if (minute.number() != newestNumber) {
            newest = (newest + 1) % CostSlot.SLOTS;
            newestNumber = minute.number();
        }
        try (DiskFile file = disk.open(path)) {
            file.write(ByteBuffer.wrap(bytes), (long) newest * CostSlot.BYTES);
        }
    }
}
