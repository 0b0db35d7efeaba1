package dev.quoin.testkit.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.ArchiveProvider;
import dev.quoin.api.archive.Upload;
import dev.quoin.testkit.crash.LocalDirectory;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The conformance kit for backup archives. Extend it, and supply the provider and an unused location:
 *
 * <pre>{@code
 * class MyArchiveTest extends ArchiveConformance {
 *     protected ArchiveProvider provider() {
 *         return new MyArchiveProvider();
 *     }
 *
 *     protected URI newArchive() {
 *         return URI.create("my://bucket/" + UUID.randomUUID());
 *     }
 * }
 * }</pre>
 *
 * <p>{@code docs/spi/archive.md} specifies the rules.
 */
public abstract class ArchiveConformance {
    private static final int WRITERS = 8;
    private static final int LARGE_BYTES = 11 << 20;

    /** More than the 1,000 names that an S3 response holds. */
    private static final int MANY_OBJECTS = 1010;

    private URI url;
    private Archive archive;

    /** A second client of the same archive, like another member. */
    private Archive other;

    /** Constructor for subclasses. */
    @SuppressWarnings("NullAway.Init") // JUnit calls open before each test
    protected ArchiveConformance() {}

    /** Returns the provider under test. */
    protected abstract ArchiveProvider provider();

    /** Returns the URL of an empty archive. Called once for each test. */
    protected abstract URI newArchive();

    /** Returns the provider's configuration. */
    protected Map<String, String> config() {
        return Map.of();
    }

    /** Returns a configuration that names an unreachable service; empty if the archive needs no service. */
    protected Map<String, String> unreachable() {
        return Map.of();
    }

    private Archive open(URI location, Map<String, String> config) {
        return provider().open(location, provider().configSpec().read(config));
    }

    @BeforeEach
    void open() {
        url = newArchive();
        archive = open(url, config());
        other = open(url, config());
    }

    @AfterEach
    void close() {
        if (archive != null) {
            archive.close();
            other.close();
        }
    }

    private byte[] read(String name) throws IOException {
        try (InputStream content = other.read(name)) {
            return content.readAllBytes();
        }
    }

    @Test
    @Rule("A provider must be named after its URL scheme.")
    void isNamedAfterItsScheme() {
        assertThat(provider().name()).isEqualTo(url.getScheme());
    }

    @Test
    @Rule("Of several create calls for one name, at most one may store its content.")
    void createsAnObjectOnlyOnce() throws IOException {
        assertThat(archive.create("a/b.gz", new byte[] {1})).isTrue();
        assertThat(other.create("a/b.gz", new byte[] {2})).isFalse();
        assertThat(read("a/b.gz")).containsExactly(1);
    }

    @Test
    @Rule("Of several create calls for one name, at most one may store its content.")
    void letsOnlyOneOfSeveralWritersCreateAnObject() throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
            for (int round = 0; round < (url.getAuthority() == null ? 50 : 10); round++) {
                String name = "race/" + round;
                List<Future<Boolean>> results = new ArrayList<>();
                CyclicBarrier start = new CyclicBarrier(WRITERS);
                for (int writer = 0; writer < WRITERS; writer++) {
                    byte[] content = {(byte) writer};
                    Archive client = writer % 2 == 0 ? archive : other;
                    results.add(threads.submit(() -> {
                        start.await();
                        return client.create(name, content);
                    }));
                }
                List<Integer> winners = new ArrayList<>();
                for (int writer = 0; writer < WRITERS; writer++) {
                    if (results.get(writer).get()) {
                        winners.add(writer);
                    }
                }
                assertThat(winners).containsExactly((int) read(name)[0]);
            }
        }
    }

    @Test
    @Rule("sizes must return the size of each object in the directory, or -1.")
    void reportsTheSizeOfEachObjectOrThatItIsUnknown() throws IOException {
        assertThat(archive.create("a/b.gz", new byte[3])).isTrue();
        assertThat(archive.create("ab/c.gz", new byte[1])).isTrue();

        assertThat(other.sizes("a")).containsOnlyKeys("b.gz");
        assertThat(other.sizes("a").values()).isSubsetOf(3L, -1L);
        assertThat(other.sizes("absent")).isEmpty();
    }

    @Test
    @Rule("Reading a missing object must throw a NoSuchFileException that names it.")
    void reportsAMissingObject() {
        assertThatThrownBy(() -> read("absent"))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessageContaining("absent");
    }

    @Test
    @Rule("An upload must become visible on commit, completely, and not before.")
    void showsALargeUploadOnlyAfterItsCommit() throws IOException {
        byte[] content = new byte[LARGE_BYTES];
        new Random(1).nextBytes(content);
        try (Upload upload = archive.upload("big/object")) {
            upload.write(content, 0, 7);
            upload.write(content, 7, content.length - 7);
            assertThat(other.list("")).isEmpty();
            upload.commit();
        }
        assertThat(Arrays.mismatch(read("big/object"), content)).isEqualTo(-1);
    }

    @Test
    @Rule("An upload must become visible on commit, completely, and not before.")
    void replacesAnObjectOnlyOnCommit() throws IOException {
        archive.create("head", new byte[] {1});
        try (Upload abandoned = archive.upload("head")) {
            abandoned.write(new byte[LARGE_BYTES], 0, LARGE_BYTES);
        }
        assertThat(read("head")).containsExactly(1);
        try (Upload empty = archive.upload("head")) {
            empty.commit();
        }
        assertThat(read("head")).isEmpty();
        assertThat(other.list("")).containsExactly("head");
    }

    @Test
    @Rule("list must be complete and ascending, and contain only direct children.")
    void listsDirectChildrenInOrder() throws IOException {
        for (String name : List.of("b/2", "b/1/x", "b/1.gz", "a", "bb/3")) {
            archive.create(name, new byte[1]);
        }
        assertThat(other.list("")).containsExactly("a", "b", "bb");
        assertThat(other.list("b")).containsExactly("1", "1.gz", "2");
        assertThat(other.list("absent")).isEmpty();
    }

    @Test
    @Tag("full")
    @Rule("list must be complete and ascending, and contain only direct children.")
    void listsALargeDirectoryCompletely() throws IOException {
        List<String> names = IntStream.range(0, MANY_OBJECTS)
                .mapToObj(Integer::toString)
                .sorted()
                .toList();
        for (String name : names) {
            archive.create("many/" + name, new byte[1]);
        }
        assertThat(other.list("many")).isEqualTo(names);
        assertThat(other.sizes("many")).containsOnlyKeys(names);
    }

    @Test
    @Rule("delete must remove only the object, if it exists. A directory disappears with its last object.")
    void deletesAnObjectWithItsEmptyDirectories() throws IOException {
        archive.create("a/b/c", new byte[1]);
        archive.create("a/d", new byte[1]);
        archive.delete("a/b/c");
        archive.delete("a/b/c");
        assertThat(other.list("a")).containsExactly("d");
        assertThat(other.create("a/b/c", new byte[1])).isTrue();
        archive.create("a/dd", new byte[1]);
        archive.delete("a/d");
        assertThat(other.list("a")).containsExactly("b", "dd");
        archive.delete("a/dd");
        archive.delete("a/b/c");
        archive.delete("never/created");
        assertThat(other.list("")).isEmpty();
        assertThat(archive.create("a/b/c", new byte[1])).isTrue();
    }

    @Test
    @Rule("Archives with different URLs must be independent.")
    void separatesArchivesWhosePathsShareAPrefix() throws IOException {
        try (Archive neighbor = open(URI.create(url + "2"), config())) {
            neighbor.create("a", new byte[1]);
        }
        assertThat(archive.list("")).isEmpty();
    }

    @Test
    @Rule("An outage must be an IOException other than NoSuchFileException, and never an empty result.")
    void reportsAnOutageAsAnErrorAndNotAsAnEmptyArchive(@TempDir Path scratch) throws Exception {
        try (Archive away = unreachable().isEmpty()
                ? local("outages were not checked, because unreachable() is empty")
                        .openUnreachable(scratch)
                : open(url, unreachable())) {
            Map<String, ThrowingCallable> calls = Map.of(
                    "list",
                    () -> away.list(""),
                    "sizes",
                    () -> away.sizes("b"),
                    "create",
                    () -> away.create("a", new byte[1]),
                    "read",
                    () -> away.read("a"),
                    "delete",
                    () -> away.delete("a"),
                    "upload",
                    () -> upload(away, "a", new byte[1]));
            calls.forEach((name, call) -> assertThat(catchThrowable(call))
                    .as("the exception from " + name)
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(NoSuchFileException.class));
        }
    }

    @Test
    @Rule("Every valid name must work, and list must return all of them in ascending order.")
    void listsEveryKindOfName() throws IOException {
        List<String> names = List.of(
                "0",
                "10",
                "9",
                "B",
                "Z_z",
                "a",
                "a-1",
                "a..b",
                "a.lock",
                "a.part",
                "a.tmp",
                "a0",
                "a_",
                "tmp",
                "x".repeat(200));
        for (String name : names.reversed()) {
            archive.create(name.equals("a") ? "a/child" : name, name.getBytes(UTF_8));
        }
        assertThat(other.list("")).isEqualTo(names);
        assertThat(read(names.getLast())).hasSize(200);
    }

    @Test
    @Rule("After a call returns, all clients must see its effect.")
    void showsEachChangeToAClientThatHasAlreadyLooked() throws IOException {
        for (int size = 0; size < 3; size++) {
            assertThat(other.list("a")).isEmpty();
            assertThatThrownBy(() -> read("a/b")).isInstanceOf(NoSuchFileException.class);
            assertThat(archive.create("a/b", new byte[size])).isTrue();
            assertThat(other.create("a/b", new byte[9]))
                    .as("create() of an existing object")
                    .isFalse();
            assertThat(read("a/b")).hasSize(size);
            assertThat(other.sizes("a").get("b")).isIn((long) size, -1L);
            upload(archive, "a/b", new byte[5]);
            assertThat(read("a/b")).hasSize(5);
            assertThat(other.sizes("a").get("b")).isIn(5L, -1L);
            assertThat(other.list("a")).containsExactly("b");
            (size == 1 ? other : archive).delete("a/b");
        }
    }

    @Test
    @Rule("Each upload must store exactly its own bytes on commit, and must not retain the caller's array.")
    void keepsConcurrentUploadsApart() throws IOException {
        byte[] buffer = {0, 1, 2, 3};
        try (Upload first = archive.upload("a/b");
                Upload second = archive.upload("a/b")) {
            first.write(buffer, 1, 2);
            second.write(buffer, 3, 1);
            Arrays.fill(buffer, (byte) 7);
            try (Archive third = open(url, config())) {
                upload(third, "c/b", buffer);
                third.upload("a/b").close();
            }
            first.write(buffer, 0, 1);
            first.commit();
            assertThat(read("a/b")).containsExactly(1, 2, 7);
            second.commit();
            assertThat(read("a/b")).containsExactly(3);
        }
    }

    @Test
    @Rule("An object must appear and be replaced atomically. No client may see a partial object.")
    void neverShowsAPartialObject() throws Exception {
        int size = 200_000;
        upload(archive, "a/head", new byte[size]);
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> writer = thread.submit(() -> {
                for (int i = 10; i < 40; i++) {
                    archive.create("a/s" + i, new byte[size]);
                    upload(archive, "a/head", new byte[size]);
                }
                return null;
            });
            while (!writer.isDone()) {
                assertThat(read("a/head").length).isEqualTo(size);
                assertThat(read("a/" + other.list("a").getLast()).length).isEqualTo(size);
            }
            writer.get();
        }
    }

    @Test
    @Tag("full")
    @Rule("An upload must use bounded memory.")
    void uploadsWithBoundedMemory() throws IOException {
        UploadMemory.check(archive);
    }

    @Test
    @Tag("full")
    @Rule("An object must be durable when create or commit returns, and a crash must not leave a partial object.")
    void survivesPowerLossAtEverySync(@TempDir Path scratch) throws Exception {
        local("durability was not checked").checkPowerLoss(scratch.resolve("disk"));
    }

    @Test
    @Tag("full")
    @Rule("Of several concurrent create calls for one name, from any process, at most one may store its content.")
    void letsOnlyOneProcessCreateAnObject(@TempDir Path scratch) throws Exception {
        local("a second process was not checked").checkRaceWithAnotherProcess(scratch);
    }

    private LocalArchive local(String otherwise) throws Exception {
        List<String> paths = url.getAuthority() == null && url.getPath() != null ? List.of(url.getPath()) : List.of();
        Optional<LocalDirectory> directory = LocalDirectory.find(paths, () -> archive.create("probe", new byte[1]));
        assumeTrue(directory.isPresent(), otherwise + ": the archive's URL does not name a local directory");
        return new LocalArchive(provider(), config(), directory.orElseThrow());
    }

    private static void upload(Archive client, String name, byte[] content) throws IOException {
        try (Upload upload = client.upload(name)) {
            upload.write(content, 0, content.length);
            upload.commit();
        }
    }
}
