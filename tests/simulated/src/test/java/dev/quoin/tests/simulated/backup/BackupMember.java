package dev.quoin.tests.simulated.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.api.archive.Archive;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.backup.ObjectStore;
import dev.quoin.backup.StateHash;
import dev.quoin.backup.upload.BackupOptions;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.node.FeatureOptions;
import dev.quoin.node.NodeConfig;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import dev.quoin.tests.simulated.fixture.ScriptedLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A single-member cluster with continuous backup, in virtual time. All instances have the same cluster ID. */
final class BackupMember {
    static final Duration BASE_INTERVAL = Duration.ofMinutes(1);
    static final Duration RETENTION = Duration.ofMinutes(3);
    static final int BUFFER_BYTES = 64 << 10;
    static final Path DIRECTORY = Path.of("/member");

    final SimHost host;
    final StorageBackend backend;
    private final NodeFixture node;

    BackupMember(Simulation simulation, String name, Archive archive) {
        this(simulation, name, archive, 1);
    }

    /** Founds a cluster. Clusters with the same data directory ID look like copies of each other. */
    BackupMember(Simulation simulation, String name, Archive archive, long directoryId) {
        this(newHost(simulation, name), NodeFixture.emptyBackend(), archive, directoryId, 1);
    }

    private BackupMember(SimHost host, StorageBackend backend, Archive archive, long directoryId, long location) {
        this.host = host;
        this.backend = backend;
        MemberInfo info =
                new MemberInfo(NodeFixture.IDENTITY, "default", List.of("http://localhost:2379"), "3.7.1", directoryId);
        BackupOptions options = new BackupOptions(
                new ObjectStore(archive, Sealing.NONE),
                host,
                Duration.ofSeconds(1),
                BASE_INTERVAL,
                RETENTION,
                BUFFER_BYTES,
                DIRECTORY,
                location,
                URI.create("memory:/"));
        node = new NodeFixture(
                new NodeConfig(info, FeatureOptions.DEFAULT),
                AuditHook.NONE,
                new NodeFixture.SimulatedHome(host, () -> backend, options));
    }

    private static SimHost newHost(Simulation simulation, String name) {
        SimHost host = new SimHost(simulation, name);
        try {
            host.disk().createDirectories(DIRECTORY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return host;
    }

    /** Kills the member, and starts it with all applied entries in its store. Its files pass through a function. */
    BackupMember restart(Archive archive, UnaryOperator<byte[]> change) throws IOException {
        return restartAt(1, archive, change);
    }

    /** Restarts the member. With another location, it runs on a copy of its data directory. */
    BackupMember restartAt(long location, Archive archive, UnaryOperator<byte[]> change) throws IOException {
        host.kill();
        SimHost next = newHost(host.simulation(), host.name() + "'");
        next.disk().setSealing(host.disk().sealing());
        for (Path path : host.disk().list(DIRECTORY)) {
            try (DiskFile file = next.disk().open(path)) {
                file.write(ByteBuffer.wrap(change.apply(host.disk().content(path))), 0);
            }
        }
        return new BackupMember(next, backend, archive, 1, location);
    }

    void close() {
        node.close();
    }

    ScriptedLog log() {
        return node.log();
    }

    void call(EtcdMethods method, Message request) {
        node.call(method, request, Map.of()).response();
    }

    void put(String key, String value) {
        call(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value))
                        .build());
    }

    /** Puts one key per second, and then waits for the upload. */
    void write(int seconds) {
        for (int i = 0; i < seconds; i++) {
            put(host.name() + i % 7, "value" + i);
            host.simulation().runFor(Duration.ofSeconds(1));
        }
        host.simulation().runFor(Duration.ofSeconds(6));
    }

    static StateHash hash(StorageBackend backend) {
        try (StoreView view = Store.open(backend).openView()) {
            return StateHash.of(view, () -> false);
        }
    }
}
