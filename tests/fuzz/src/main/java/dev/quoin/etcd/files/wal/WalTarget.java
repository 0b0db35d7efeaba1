package dev.quoin.etcd.files.wal;

import static dev.quoin.tests.fuzz.Oracle.require;
import static dev.quoin.tests.fuzz.Oracle.requireEqual;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.protocol.internal.Metadata;
import dev.quoin.protocol.raft.Entry;
import dev.quoin.protocol.raft.HardState;
import dev.quoin.protocol.wal.Record;
import dev.quoin.protocol.wal.Snapshot;
import dev.quoin.tests.fuzz.Inputs;
import dev.quoin.tests.fuzz.Target;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Opens one of etcd's write-ahead logs. After the option byte, one byte sets the top of the sequence numbers, and each
 * part is a file. If the log opens, its entries must be readable and must end at its last index and term.
 */
public final class WalTarget implements Target {
    private static final int MAX_FILES = 4;

    @Override
    public List<byte[]> seeds() throws IOException {
        Path directory = Files.createTempDirectory("quoin-fuzz");
        try {
            try (EtcdWalWriter log = new EtcdWalWriter(
                    directory, Metadata.newBuilder().setNodeID(1).build())) {
                log.snapshot(Snapshot.newBuilder().setIndex(4).setTerm(1).build());
                for (int index : new int[] {5, 6, 7, 6}) {
                    log.entry(Entry.newBuilder()
                            .setIndex(index)
                            .setTerm(2)
                            .setData(ByteString.copyFromUtf8("\022\003PUT\032\004/0/a"))
                            .build());
                }
                log.state(HardState.newBuilder().setTerm(2).setCommit(6).build());
            }
            byte[] file = Files.readAllBytes(WalFiles.in(directory).getFirst().path());
            return Stream.of(List.of(file), List.of(file, file))
                    .map(files -> Inputs.prefixed(Inputs.REPAIR, Inputs.prefixed(0, Inputs.join(files))))
                    .toList();
        } finally {
            delete(directory);
        }
    }

    @Override
    public void run(byte[] input) throws IOException {
        // The reader takes paths, so this target cannot use an in-memory disk. It never syncs.
        Path directory = Files.createTempDirectory("quoin-fuzz");
        try {
            byte[] rest = Inputs.rest(input);
            long sequence = (long) Inputs.first(rest) << 56;
            ChainedCrc crc = new ChainedCrc();
            for (byte[] file : Inputs.split(Inputs.rest(rest), MAX_FILES)) {
                String name = HexFormat.of().toHexDigits(sequence++) + "-0000000000000000.wal";
                Files.write(directory.resolve(name), Inputs.repairs(input) ? repaired(file, crc) : file);
            }
            read(directory);
        } finally {
            delete(directory);
        }
    }

    /** Rewrites the leading records with valid checksums, and keeps the bytes from the first malformed record on. */
    private static byte[] repaired(byte[] file, ChainedCrc crc) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int at = 0;
        while (file.length - at >= WalFormat.FRAME) {
            long frame = Inputs.littleEndian(file).getLong(at);
            long length = frame & WalFormat.SIZE_MASK;
            long end = at + WalFormat.FRAME + length + (frame < 0 ? frame >>> 56 & 7 : 0);
            if (frame == 0 || end > file.length) {
                break;
            }
            Record record;
            try {
                record = Record.parser().parseFrom(file, at + WalFormat.FRAME, (int) length);
            } catch (InvalidProtocolBufferException e) {
                break;
            }
            if (record.getType() != WalFormat.CRC) {
                crc.update(record.getData());
            }
            byte[] bytes = record.toBuilder().setCrc(crc.value()).build().toByteArray();
            out.writeBytes(Inputs.littleEndian(new byte[WalFormat.FRAME])
                    .putLong(bytes.length)
                    .array());
            out.writeBytes(bytes);
            at = (int) end;
        }
        out.write(file, at, file.length - at);
        return out.toByteArray();
    }

    private static void read(Path directory) throws IOException {
        EtcdWal log;
        try {
            log = EtcdWal.open(directory);
            log.owner();
        } catch (WalException e) {
            return;
        }
        Entry last = null;
        try (EtcdWal.Entries entries = log.entriesAfter(0)) {
            while (entries.hasNext()) {
                last = entries.next();
            }
        }
        if (last != null) {
            requireEqual(last.getIndex(), log.lastIndex(), "the last index");
            require(last.getTerm() <= 0 || last.getTerm() == log.term(last.getIndex()), "the last term matches");
        }
        V2Keys.findAny(directory, directory);
    }

    private static void delete(Path directory) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
