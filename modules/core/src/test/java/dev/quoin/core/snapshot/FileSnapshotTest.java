package dev.quoin.core.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.storage.FileTransfer;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.core.store.Tables;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.storage.Records;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Sends snapshots between two members whose backends can transfer files. */
class FileSnapshotTest {
    private static final SnapshotMeta META = new SnapshotMeta(7, 1, Membership.empty());
    private static final long LARGE = 1L << 30;

    private final SimHost host = SimHost.alone(1);
    private final ReplaceableBackend sender = member(7, "new");
    private final ReplaceableBackend receiver = member(3, "old");

    @Test
    void installsStateAtTheTimeOfOpening() throws IOException {
        String large = "x".repeat(3 * FileStream.MAX_PAYLOAD_BYTES);
        Records.commit(sender, 7, Tables.HEAD, "k", large);
        SnapshotSource source = open(LARGE);
        Records.commit(sender, 8, Tables.HEAD, "k", "later");
        byte[] stream = send(source, receiver.transfers()::respond);

        install(stream);

        assertThat(stream).startsWith(FileStream.MARK);
        assertThat(receiver.durableIndex()).isEqualTo(7);
        assertThat(Records.all(receiver, Tables.HEAD)).isEqualTo(Map.of("k", large));
    }

    @Test
    void keepsOldStoreIfAnyByteIsLostOrDamaged() throws IOException {
        byte[] stream = send();
        for (int i = 0; i < stream.length; i++) {
            byte[] damaged = stream.clone();
            damaged[i] ^= 1;
            for (byte[] bad :
                    List.of(damaged, Arrays.copyOf(stream, i), Arrays.copyOf(stream, stream.length + i + 1))) {
                assertThatThrownBy(() -> install(bad)).isInstanceOf(IOException.class);
            }
        }
        assertThat(Records.all(receiver, Tables.HEAD)).isEqualTo(Map.of("k", "old"));
    }

    @Test
    void asksForRowsOnceAfterRefusingFiles() throws IOException {
        byte[] damaged = send();
        damaged[damaged.length - 1] ^= 1;
        assertThatThrownBy(() -> install(damaged)).hasMessageContaining("checksum");

        byte[] rows = send();
        install(rows);

        assertThat(rows).startsWith('Q');
        assertThat(send()).startsWith(FileStream.MARK);
    }

    @Test
    void sendsRowsToEarlierReleaseAndOtherFormat() throws IOException {
        ClusterException unknown = new ClusterException(ClusterException.Reason.REJECTED, "unknown RPC");
        assertThat(send(open(LARGE), (offer, response) -> response.failed(unknown)))
                .startsWith('Q');
        assertThat(send(
                        open(LARGE),
                        (offer, response) -> receiver.transfers().respond(Records.bytes("1 other"), response)))
                .startsWith('Q');
    }

    @Test
    void pinsNeitherSmallStoresNorAtEveryRetry() {
        assertThat(open(1_000)).isInstanceOf(OutgoingSnapshot.class);
        assertThat(Stream.generate(() -> open(LARGE)).limit(100).filter(FileSnapshot.class::isInstance))
                .hasSize(6);
        host.simulation().runFor(Duration.ofSeconds(10));
        assertThat(open(LARGE)).isInstanceOf(FileSnapshot.class);
    }

    @Test
    void refusesPathsAsFileNames() {
        for (String name : List.of("../state", "/state", "..", "a/b", "a\0")) {
            FileStream frames = new FileStream(
                    new EmptyFile(name),
                    FileTransfers.format(sender.fileTransfer().orElseThrow()));
            IncomingSnapshot sink = new IncomingSnapshot(META, receiver, Runnable::run, () -> {});
            assertThatThrownBy(() -> {
                        for (ByteBuffer frame = frames.next(); frame != null; frame = frames.next()) {
                            sink.write(frame);
                        }
                    })
                    .hasMessageContaining("invalid file name");
        }
    }

    private SnapshotSource open(long storeBytes) {
        return sender.transfers().withFiles(new OutgoingSnapshot(META, sender.openView()), storeBytes);
    }

    private byte[] send() throws IOException {
        return send(open(LARGE), receiver.transfers()::respond);
    }

    private static byte[] send(SnapshotSource source, BiConsumer<byte[], Completion<byte[]>> rpc) throws IOException {
        try (source) {
            ((FileSnapshot) source).offer(rpc, () -> {});
            return Channels.newInputStream(source).readAllBytes();
        }
    }

    private void install(byte[] stream) throws IOException {
        IncomingSnapshot sink = new IncomingSnapshot(META, receiver, Runnable::run, () -> {});
        try {
            for (int at = 0; at < stream.length; at += 7) {
                sink.write(ByteBuffer.wrap(stream, at, Math.min(7, stream.length - at)));
            }
            sink.commit();
        } catch (IOException e) {
            sink.abort();
            throw e;
        }
    }

    private ReplaceableBackend member(long index, String value) {
        ReplaceableBackend backend = new ReplaceableBackend(host, new Home());
        Records.commit(backend, index, Tables.HEAD, "k", value);
        return backend;
    }

    private record EmptyFile(String name) implements FileTransfer.Export {
        @Override
        public List<FileTransfer.StoreFile> files() {
            return List.of(new FileTransfer.StoreFile(name, 0));
        }

        @Override
        public void read(FileTransfer.StoreFile file, long position, ByteBuffer target) {}

        @Override
        public void close() {}
    }

    private static final class Home implements BackendHome, BackendHome.Staged {
        private final MemoryBackendProvider provider = new MemoryBackendProvider();
        private StorageBackend backend = openStore();

        private StorageBackend openStore() {
            return provider.open(
                    provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL));
        }

        @Override
        public StorageBackend open() {
            return backend;
        }

        @Override
        public Staged stage() {
            return new Home();
        }

        @Override
        public StorageBackend backend() {
            return backend;
        }

        @Override
        public void reopen() {
            backend = openStore();
        }

        @Override
        public void promote() {}

        @Override
        public void discard() {}
    }
}
