package dev.quoin.benchmarks.sample;

import com.google.protobuf.ByteString;
import dev.quoin.etcd.files.bbolt.BboltStream;
import dev.quoin.etcd.files.bbolt.BucketSource;
import dev.quoin.etcd.files.bbolt.Rows;
import dev.quoin.protocol.mvcc.KeyValue;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/** Writes snapshots with generated histories. */
final class SnapshotSamples {
    /** The start of every key and value. */
    static final String SECRET = "secret";

    private SnapshotSamples() {}

    /** Writes a snapshot in which every four revisions create a key, update it, create another key, and delete that. */
    static Path write(Path file, int revisions, int valueBytes, int compacted)
            throws IOException, GeneralSecurityException {
        ByteString value = ByteString.copyFrom(Arrays.copyOf(ascii(SECRET), valueBytes));
        BucketSource keys = new Generated(
                "key",
                revisions,
                valueBytes + 100,
                i -> revision(i + 1, 0, i % 4 == 3),
                i -> KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8(SECRET + i / 2))
                        .setVersion(i % 2 + 1)
                        .setCreateRevision(i - i % 2 + 1)
                        .setModRevision(i + 1)
                        .setValue(i % 4 == 3 ? ByteString.EMPTY : value)
                        .build()
                        .toByteArray());
        return write(file, keys, compacted);
    }

    /** Writes a snapshot that creates one key per revision, and then deletes all but the last in one revision. */
    static Path writeMassDeletion(Path file, int count, int compacted) throws IOException, GeneralSecurityException {
        BucketSource keys = new Generated(
                "key",
                2 * count - 1,
                100,
                i -> i < count ? revision(i + 1, 0, false) : revision(count + 1, i - count, true),
                i -> KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8(SECRET + i % count))
                        .setVersion(1)
                        .build()
                        .toByteArray());
        return write(file, keys, compacted);
    }

    private static Path write(Path file, BucketSource keys, int compacted)
            throws IOException, GeneralSecurityException {
        BucketSource meta = new Generated(
                "meta",
                compacted > 0 ? 1 : 0,
                100,
                _ -> ascii("scheduledCompactRev"),
                _ -> revision(compacted, 0, false));
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        try (BboltStream pages = new BboltStream(List.of(keys, meta));
                OutputStream out = Files.newOutputStream(file)) {
            for (ByteBuffer next = pages.next(); next != null; next = pages.next()) {
                digest.update(next.duplicate());
                ByteString.copyFrom(next).writeTo(out);
            }
            out.write(digest.digest());
        }
        return file;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] revision(int revision, int subrevision, boolean isTombstone) {
        byte[] key = new byte[18];
        ByteBuffer.wrap(key)
                .putLong(revision)
                .put((byte) '_')
                .putLong(subrevision)
                .put((byte) 't');
        return Arrays.copyOf(key, isTombstone ? 18 : 17);
    }

    private record Generated(
            String label, int count, int rowBytes, IntFunction<byte[]> keys, IntFunction<byte[]> values)
            implements BucketSource {
        @Override
        public byte[] name() {
            return ascii(label);
        }

        @Override
        public BucketSource.Size size() {
            return new BucketSource.Size(count, (long) count * rowBytes, 32);
        }

        @Override
        public Rows open() {
            return new Rows() {
                private int row = -1;

                @Override
                public boolean next() {
                    return ++row < count;
                }

                @Override
                public ByteBuffer key() {
                    return ByteBuffer.wrap(keys.apply(row));
                }

                @Override
                public ByteBuffer value() {
                    return ByteBuffer.wrap(values.apply(row));
                }

                @Override
                public void close() {}
            };
        }
    }
}
