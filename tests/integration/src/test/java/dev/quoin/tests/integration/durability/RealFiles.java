package dev.quoin.tests.integration.durability;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.core.snapshot.ReplaceableBackend;
import dev.quoin.embedded.QuoinServer;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.server.data.DurableDirectories;
import dev.quoin.server.data.StoreHome;
import dev.quoin.server.data.StoreOpener;
import dev.quoin.server.host.ThreadHost;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.utl.Utl;
import dev.quoin.testkit.crash.CrashExplorer;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Metrics;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.TinyStructures;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates, reads and explores the data directories of real members. */
final class RealFiles {
    static final String VALUE = "an acknowledged value";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final ByteString KEY = ByteString.copyFromUtf8("key");

    /** The changes that no operation has to sync, each with its reason. */
    private static final List<String> EXEMPT = List.of(
            // A lock file is empty, and is created again.
            "name of .*/lock",
            // The conformance kit checks the backend's own files, and each verifier reads the store.
            ".* of .*/store/[0-9]+/(?!sealed$).+",
            // The next start or run deletes drafts and replaced stores again.
            "deletion of .*/(\\.unfinished|\\.import|\\.import-log)(/.*)?",
            "deletion of .*/store/[0-9]+(\\.complete|\\.scratch)?");

    private RealFiles() {}

    /** Returns an explorer that also checks the syncs. It ignores the disk reserve, which holds 16 MiB of noise. */
    static CrashExplorer explorer(Path root, CrashExplorer.Verifier verifier, String... exempt) throws IOException {
        return new CrashExplorer(root, verifier)
                .ignoring("reserve")
                .requiringSyncs(
                        Stream.concat(EXEMPT.stream(), Stream.of(exempt)).toArray(String[]::new));
    }

    /** Splits a command line at its spaces, and then replaces each {@code @} with a directory. */
    static List<String> words(String line, Path directory) {
        return Stream.of(line.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> word.replace("@", directory.toString()))
                .toList();
    }

    static QuoinServer start(Path dataDir, List<String> flags) {
        return QuoinServer.builder()
                .dataFolder(dataDir)
                .flags("--transport=grpc")
                .flags(flags.toArray(String[]::new))
                .start();
    }

    /** Creates a stopped member that has {@link #VALUE}. */
    static void createMember(Path dataDir, List<String> flags) {
        try (QuoinServer member = start(dataDir, flags)) {
            put(member);
        }
    }

    /** Writes {@link #VALUE}, and returns the revision. */
    static long put(QuoinServer member) {
        try (ApiClient client = connect(member)) {
            PutRequest request = PutRequest.newBuilder()
                    .setKey(KEY)
                    .setValue(ByteString.copyFromUtf8(VALUE))
                    .build();
            return client.call(EtcdMethods.KV_PUT, request, PutResponse.class)
                    .getHeader()
                    .getRevision();
        }
    }

    /** Starts a {@link BusyMember} with backup, and returns it once it reports {@link #VALUE} as restorable. */
    static QuoinServer startAndBackUp(Path dataDir, Path archive) throws IOException, InterruptedException {
        QuoinServer member = start(
                dataDir,
                List.of(
                        "--transport=grpc,http",
                        "--backup-url=file://" + archive,
                        "--backup-interval=50ms",
                        "--backend=" + BusyMember.BACKEND));
        assertThat(TinyStructures.generations(ports(member))).isPositive();
        long revision = put(member);
        while (Metrics.of(ports(member).client()).lines().stream()
                .noneMatch(line -> line.startsWith("quoin_backup_restorable_revision " + revision))) {
            Thread.sleep(POLL_INTERVAL);
        }
        return member;
    }

    /** Creates a stopped {@link BusyMember}, and returns the result of {@link #read} after a later {@link #put}. */
    static List<String> createBusyMember(Path dataDir) throws IOException, InterruptedException {
        BusyMember.create(dataDir, BusyMember.BACKEND);
        List<String> history = read(dataDir, List.of("--backend=" + BusyMember.BACKEND));
        assertThat(history).hasSizeGreaterThan(10);
        return Stream.concat(Stream.of(VALUE), history.stream()).toList();
    }

    /** Starts a member, and returns the value that it serves, followed by its {@link BusyMember#history}. */
    static List<String> read(Path dataDir, List<String> flags) {
        try (QuoinServer member = start(dataDir, flags);
                ApiClient client = connect(member)) {
            RangeRequest request = RangeRequest.newBuilder().setKey(KEY).build();
            Stream<String> values =
                    client.call(EtcdMethods.KV_RANGE, request, RangeResponse.class).getKvsList().stream()
                            .map(pair -> pair.getValue().toStringUtf8());
            return Stream.concat(values, BusyMember.history(client).stream()).toList();
        }
    }

    static ApiClient connect(QuoinServer member) {
        return new ApiClient(ports(member));
    }

    static Ports ports(QuoinServer member) {
        return new Ports(member.clientUrl().getPort(), 0);
    }

    /** Opens or creates the store of a data directory, without a member. */
    static ReplaceableBackend openStore(Path dataDir, String backend) {
        StorageBackendProvider provider = plugins().choose(Kind.BACKEND, StorageBackendProvider.class, backend);
        StoreOpener opener =
                new StoreOpener(provider, provider.configSpec().read(Map.of()), Sealing.NONE, new MemberIdentity(1, 2));
        try {
            Path stores = DurableDirectories.create(dataDir.resolve("member/store"));
            return new ReplaceableBackend(new ThreadHost(), new StoreHome(stores, opener::open));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static PluginCatalog plugins() {
        return PluginCatalog.ofProgram(RealFiles.class.getClassLoader(), List.of(), Map.of());
    }

    /** Runs a command of {@code quoinutl}. */
    static void utl(List<String> words) {
        Utl.run(words, plugins(), new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));
    }
}
