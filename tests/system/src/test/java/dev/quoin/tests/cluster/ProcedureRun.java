package dev.quoin.tests.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserAddResponse;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** The cluster, the tools and the data with which one {@link Procedure} runs. */
final class ProcedureRun implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int KEYS = 60;
    private static final long LEASE = 7;

    private final Path directory;
    private final Random random = new Random(Seeds.of("quoin.procedures.seed"));
    /** A value of the data. It is random, so that compression does not hide it. */
    private final ByteString marker = bytes(64);

    private final List<Members> clusters = new ArrayList<>();
    private Storage storage;

    ProcedureRun(Path directory, Storage storage) throws IOException {
        this.directory = directory;
        this.storage = storage;
        writeKeys("first");
    }

    Storage storage() {
        return storage;
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    Path keyFile() {
        return file("keys");
    }

    /** Writes the encryption keys. The first one is current. */
    void writeKeys(String... names) throws IOException {
        Files.write(
                keyFile(),
                Stream.of(names)
                        .map(name -> name + " "
                                + Base64.getEncoder()
                                        .encodeToString("%-32s".formatted(name).getBytes(ISO_8859_1)))
                        .toList());
    }

    /** Returns a new cluster that has not started. */
    Members cluster(int size) {
        Members members = Members.initialMembers(file("cluster-" + clusters.size()), size);
        clusters.add(members);
        return members.each(this::configure);
    }

    /** Starts a cluster of one member, with data. */
    Member member() {
        Member member = cluster(1).start().get(0);
        fill(member);
        return member;
    }

    void configure(NodeSpec spec) {
        variables().forEach(spec::environment);
    }

    /** Returns the storage settings. etcd ignores these variables, but would reject the flags. */
    private Map<String, String> variables() {
        String keys = storage.encrypted() ? keyFile().toString() : "";
        return Map.of("QUOIN_BACKEND", storage.backend(), "QUOIN_ENCRYPTION_KEY_FILE", keys);
    }

    /** Changes the settings of a stopped member, and of later members and tools. */
    void change(Member member, Storage next) {
        storage = next;
        configure(member.spec());
    }

    /** Writes versions, deletions, a long key, a large value, a lease and a user. */
    void fill(Member member) {
        try (MemberClient client = member.client()) {
            for (int i = 0; i < 2 * KEYS; i++) {
                client.put(text("key/" + random.nextInt(KEYS)), bytes(random.nextInt(3000)));
            }
            delete(client, "key/1", "key/2");
            client.put(text("long".repeat(300)), bytes(100));
            client.put(text("large"), bytes(300_000));
            // A page boundary may split one copy.
            client.put(text("marked"), marker.concat(marker));
            client.api()
                    .call(
                            EtcdMethods.LEASE_GRANT,
                            LeaseGrantRequest.newBuilder()
                                    .setID(LEASE)
                                    .setTTL(3600)
                                    .build(),
                            LeaseGrantResponse.class);
            client.api()
                    .call(
                            EtcdMethods.AUTH_USER_ADD,
                            AuthUserAddRequest.newBuilder()
                                    .setName("ann")
                                    .setPassword("password")
                                    .build(),
                            AuthUserAddResponse.class);
            client.api()
                    .call(
                            EtcdMethods.KV_PUT,
                            PutRequest.newBuilder()
                                    .setKey(text("leased"))
                                    .setLease(LEASE)
                                    .build(),
                            PutResponse.class);
        }
    }

    static long delete(MemberClient client, String from, String to) {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(text(from))
                .setRangeEnd(text(to))
                .build();
        return client.api()
                .call(EtcdMethods.KV_DELETE_RANGE, request, DeleteRangeResponse.class)
                .getHeader()
                .getRevision();
    }

    static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    ByteString bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    /** Runs {@code quoinctl} on a member. */
    void ctl(Member member, String... words) {
        String endpoints = "--endpoints=" + member.spec().ports().clientEndpoint();
        tool("quoinctl", List.of(words), List.of(endpoints, "--dial-timeout=60s", "--command-timeout=120s"))
                .run("", TIMEOUT)
                .expectSuccess();
    }

    /** Runs {@code quoinutl} with only the key flag, so that it must find the backend in the data. */
    void utl(String... words) {
        tool("quoinutl", List.of(words), keyFlag()).run("", TIMEOUT).expectSuccess();
    }

    /** Restores a new member with the given command and the member's variables, and starts it. */
    Member restore(String... words) {
        Member member = cluster(1).get(0);
        utlWithVariables(Stream.concat(Stream.of(words), member.spec().restoreFlags().stream())
                .toArray(String[]::new));
        member.start();
        return member;
    }

    /** Runs {@code quoinutl} with the members' variables. */
    void utlWithVariables(String... words) {
        Command command = tool("quoinutl", List.of(words), List.of());
        variables().forEach(command::with);
        command.run("", TIMEOUT).expectSuccess();
    }

    private List<String> keyFlag() {
        return storage.encrypted() ? List.of("--encryption-key-file=" + keyFile()) : List.of();
    }

    private static Command tool(String name, List<String> words, List<String> flags) {
        List<String> all = new ArrayList<>();
        all.add(ServerProgram.underTest().executable().resolveSibling(name).toString());
        all.addAll(words);
        all.addAll(flags);
        return new Command(all);
    }

    /** Asserts that the member accepts a write, and that its files have the configured backend and encryption. */
    void requireInService(Member member) {
        try (MemberClient client = member.client()) {
            client.put("later", "value");
            assertThat(client.get("later", false)).isEqualTo("value");
        }
        member.stop();
        assertThat(member.spec().dataDir().resolve("member/identity")).content().contains(storage.backend());
        requireEncryptedAsConfigured(member.spec().dataDir());
    }

    void requireEncryptedAsConfigured(Path path) {
        assertThat(filesWith(marker, path).isEmpty())
                .as("%s has no plaintext", path)
                .isEqualTo(storage.encrypted());
    }

    static List<Path> filesWith(ByteString value, Path path) {
        String wanted = value.toString(ISO_8859_1);
        return files(path).stream()
                .filter(file -> content(file).contains(wanted))
                .toList();
    }

    static long size(Path path) {
        return files(path).stream().mapToLong(file -> file.toFile().length()).sum();
    }

    private static List<Path> files(Path path) {
        try (Stream<Path> files = Files.walk(path)) {
            return files.filter(Files::isRegularFile).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String content(Path file) {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (NoSuchFileException e) {
            // A running member has deleted it.
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        clusters.forEach(Members::close);
    }
}
