package dev.quoin.testkit.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.testkit.crash.DirectoryImage;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how a store handles files that were damaged while it was closed. Two outcomes are allowed. Either {@code open}
 * or the first read that hits the damage fails with an error that names the store, or the damage is harmless and every
 * record is intact. A store must never return wrong or missing records without an error.
 */
@Rule("Damage to a file must leave all reads unchanged, or cause a one-line error of kind CORRUPT or IO "
        + "that names the file.")
public interface DamageTests extends StorageFixture {
    /**
     * Returns the number of single-bit flips to test per file. {@code -Dquoin.kit.flips} overrides the default. The
     * test reopens the store for each flip.
     */
    default int flipsPerFile() {
        return Integer.getInteger("quoin.kit.flips", 20);
    }

    /** Flips one bit anywhere in any file. */
    @Test
    @Tag("full")
    default void flippedBits() throws IOException {
        DirectoryImage whole = prepare();
        Random random = new Random(5);
        whole.forEach((name, content) -> {
            for (int i = 0; i < flipsPerFile() && content.length > 0; i++) {
                // Favor the ends of a file, which hold its metadata.
                int at = switch (i % 3) {
                    case 0 -> random.nextInt(Math.min(content.length, 64));
                    case 1 -> content.length - 1 - random.nextInt(Math.min(content.length, 512));
                    default -> random.nextInt(content.length);
                };
                byte[] damaged = content.clone();
                damaged[at] ^= (byte) (1 << random.nextInt(8));
                check(whole, name, damaged, "bit flipped in byte " + at);
            }
        });
    }

    /** Truncates each file. */
    @Test
    default void truncatedFiles() throws IOException {
        DirectoryImage whole = prepare();
        whole.forEach((name, content) -> {
            for (int length :
                    new int[] {0, 1, content.length / 3, content.length - 4096, content.length - 100, content.length - 1
                    }) {
                if (length >= 0 && length < content.length) {
                    check(whole, name, Arrays.copyOf(content, length), "truncated to " + length);
                }
            }
        });
    }

    /** Overwrites a page of a file with zeros or with another of its pages. */
    @Test
    @Tag("full")
    default void lostPages() throws IOException {
        DirectoryImage whole = prepare();
        Random random = new Random(6);
        whole.forEach((name, content) -> {
            for (int i = 0; i < 8 && content.length >= 4096; i++) {
                int pages = content.length / 4096;
                int at = random.nextInt(pages) * 4096;
                byte[] damaged = content.clone();
                if (i % 2 == 0) {
                    Arrays.fill(damaged, at, at + 4096, (byte) 0);
                } else {
                    System.arraycopy(content, random.nextInt(pages) * 4096, damaged, at, 4096);
                }
                check(whole, name, damaged, "page at " + at + " lost");
            }
        });
    }

    /** Deletes each file. */
    @Test
    default void missingFiles() throws IOException {
        DirectoryImage whole = prepare();
        whole.forEach((name, content) -> check(whole, name, null, "removed"));
    }

    /** Flips a bit in stored keys and values, which random flips rarely hit if a file is mostly unused space. */
    @Test
    @Tag("full")
    default void flippedBitsInRecords() throws IOException {
        DirectoryImage whole = prepare();
        List<String> patterns = new ArrayList<>(List.of("60:x", "59:x"));
        CrashScript.at(31, 60).table(ONE).keySet().stream()
                .filter(key -> key.matches("k1.[37]"))
                .limit(6)
                .forEach(patterns::add);
        whole.forEach((name, content) -> {
            String text = new String(content, ISO_8859_1);
            for (String pattern : patterns.stream().filter(text::contains).toList()) {
                byte[] damaged = content.clone();
                for (int at = text.indexOf(pattern); at >= 0; at = text.indexOf(pattern, at + 1)) {
                    damaged[at + pattern.length() - 1] ^= 0x40;
                }
                check(whole, name, damaged, "bit flipped in each copy of " + pattern);
            }
        });
    }

    /** Damages the files of a killed process, which may include a log that a clean shutdown removes. */
    @Test
    @Tag("full")
    default void damagedFilesAfterKill() throws Exception {
        Files.createDirectories(directory());
        try (ChildJvm child = ChildJvm.start(CrashChild.class, CrashChild.arguments(this, 31))) {
            child.write("commit 30\nsync\ncommit 30\nsync");
            for (String line = child.read(); !"synced 60".equals(line); line = child.read()) {
                assertThat(line).as("the child process has ended").isNotNull();
            }
        }
        DirectoryImage whole = DirectoryImage.read(directory());
        whole.forEach((name, content) -> {
            check(whole, name, null, "removed after a kill");
            check(whole, name, Arrays.copyOf(content, content.length / 2), "truncated after a kill");
        });
    }

    /** Opens a store whose files are all invalid, twice. */
    @Test
    @Rule("An open that fails must release the lock of the store.")
    default void failedOpenReleasesTheLock() throws IOException {
        DirectoryImage whole = prepare();
        for (var file : whole.files().entrySet()) {
            Files.write(directory().resolve(file.getKey()), Records.bytes("?".repeat(file.getValue().length)));
        }
        for (int attempt = 0; attempt < 2; attempt++) {
            try {
                closeDamaged(open());
            } catch (StorageException e) {
                requireDamageError(e, directory(), "all files overwritten");
            }
        }
    }

    private DirectoryImage prepare() throws IOException {
        try (StorageBackend backend = open()) {
            CrashScript script = new CrashScript(31);
            for (int i = 1; i <= 60; i++) {
                script.commitNext(backend);
                if (i % 20 == 0) {
                    backend.sync();
                }
            }
        }
        return DirectoryImage.read(directory());
    }

    private void check(DirectoryImage whole, String name, byte @Nullable [] damaged, String how) {
        String what = name + " " + how;
        Path directory = folder().resolve("damaged-" + Integer.toHexString(what.hashCode()));
        try {
            DirectoryImage copy = whole.onlyLinks();
            copy.files().putAll(whole.files());
            if (damaged == null) {
                copy.files().remove(name);
            } else {
                copy.files().put(name, damaged);
            }
            copy.write(directory);
            readAll(directory, what);
        } catch (StorageException e) {
            requireDamageError(e, directory, what);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } finally {
            DirectoryImage.remove(directory);
        }
    }

    private void readAll(Path directory, String what) {
        StorageBackend backend = open(directory, ONE, TWO);
        // One damaged block fails hundreds of reads with the same error.
        Set<String> errors = new HashSet<>();
        try (ReadView view = backend.openView()) {
            assertThat(backend.appliedIndex()).as(what).isEqualTo(60);
            CrashScript expected = CrashScript.at(31, 60);
            for (Table table : List.of(ONE, TWO)) {
                // Each read must detect the damage itself, so an error in one does not excuse the others.
                for (Runnable read : reads(view, table, expected.table(table), what)) {
                    try {
                        read.run();
                    } catch (StorageException e) {
                        if (errors.add(e.kind() + " " + e.getMessage())) {
                            requireDamageError(e, directory, what);
                        }
                    }
                }
            }
        } finally {
            closeDamaged(backend);
        }
    }

    private static List<Runnable> reads(ReadView view, Table table, NavigableMap<String, String> rows, String what) {
        List<Runnable> reads = new ArrayList<>();
        reads.add(() -> require(Records.all(view, table).equals(rows), what, "a scan"));
        rows.forEach((key, value) -> {
            reads.add(() -> require(value.equals(Records.get(view, table, key)), what, "get"));
            reads.add(() -> {
                try (Cursor cursor = view.cursor(table, null, null)) {
                    require(cursor.seek(Records.bytes(key)) && isOn(cursor, key, value), what, "seek");
                }
            });
            reads.add(() -> {
                try (Cursor cursor = view.cursor(table, null, null)) {
                    require(
                            cursor.seekBefore(Records.bytes(key + "\0")) && isOn(cursor, key, value),
                            what,
                            "seekBefore");
                }
            });
        });
        return reads;
    }

    private static boolean isOn(Cursor cursor, String key, String value) {
        return key.equals(Records.text(cursor.key())) && value.equals(Records.text(cursor.value()));
    }

    private static void require(boolean correct, String what, String read) {
        if (!correct) {
            throw new AssertionError(what + ": " + read + " returned a wrong result without an error");
        }
    }

    private static void requireDamageError(StorageException e, Path directory, String what) {
        assertThat(e.kind())
                .as("%s: %s", what, e.getMessage())
                .isIn(StorageException.Kind.CORRUPT, StorageException.Kind.IO);
        assertThat(e).as(what).hasMessageContaining(directory.toString()).hasMessageNotContaining("\n");
    }

    private static void closeDamaged(StorageBackend backend) {
        try {
            backend.close();
        } catch (StorageException e) {
            // A damaged store may fail to sync. Only the reads matter here.
            assertThat(e.kind()).isIn(StorageException.Kind.CORRUPT, StorageException.Kind.IO);
        }
    }
}
