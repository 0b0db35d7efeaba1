package dev.quoin.ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Sealing;
import dev.quoin.api.internal.CostSlot;
import dev.quoin.cli.command.CommandLine;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.KeySource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code top --data-dir}. */
class StoredCostsTest {
    private static final long NOON = Instant.parse("2026-03-01T12:00:00Z").toEpochMilli();

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    @Test
    void printsTheNewestMinuteOfAllDirectoriesOrAChosenOne() throws IOException {
        String first = save(1, Sealing.NONE, "early", "ann");
        String second = save(2, Sealing.NONE, "early", "bob");

        assertThat(run(0, first, second)).contains("ann", "bob").doesNotContain("early");
        assertThat(run(0, first, "--at=2026-03-01T12:00:30Z")).contains("early").doesNotContain("ann");
        assertThat(run(0, first, "-w", "json")).startsWith("{").contains("ann");
    }

    @Test
    void needsTheKeyOfAnEncryptedDirectory() throws IOException {
        Path keys = Files.writeString(directory.resolve("keys"), "k1 " + "A".repeat(43) + "=\n");
        String flag = save(1, KeySealing.on(KeySource.file(keys)), "ann");

        assertThat(run(1, flag)).contains("is encrypted", "--encryption-key-file");
        assertThat(run(0, flag, "--encryption-key-file=" + keys)).contains("ann");
    }

    @Test
    void skipsADamagedMinuteWithAWarning() throws IOException {
        String flag = save(1, Sealing.NONE, "ann", "bob");
        Path file = directory.resolve("m1/member/costs");
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), CostSlot.BYTES + 20));

        assertThat(run(0, flag)).contains("ann", "has a damaged minute").doesNotContain("bob");
    }

    @Test
    void refusesOtherDirectories() throws IOException {
        String flag = save(1, Sealing.NONE, "ann");

        assertThat(run(1, "--data-dir=" + directory)).contains("is not a data directory");
        assertThat(run(1, save(2, Sealing.NONE))).contains("has saved no minutes");
        assertThat(run(128, flag, flag)).contains("two directories of member m1");
    }

    /** Saves one minute for each user, and returns the flag for the directory. */
    private String save(long member, Sealing sealing, String... users) throws IOException {
        ByteBuffer file = ByteBuffer.allocate(users.length * CostSlot.BYTES);
        for (int i = 0; i < users.length; i++) {
            long start = NOON + i * 60_000L;
            byte[] head = CostMinute.newBuilder()
                    .setStartMillis(start)
                    .setDurationMillis(60_000)
                    .build()
                    .toByteArray();
            byte[] rows = CostMinute.newBuilder()
                    .addRows(CostRow.newBuilder().setUser(users[i]).setCalls(60))
                    .build()
                    .toByteArray();
            CostSlot slot = new CostSlot(member, "m" + member, i, start + 60_000, head, List.of(rows, rows));
            file.put(i * CostSlot.BYTES, slot.encode(CostSlot.newSeal(sealing)));
        }
        Path files = Files.createDirectories(directory.resolve("m" + member).resolve("member"));
        Files.write(files.resolve(CostSlot.FILE), file.array());
        return "--data-dir=" + files.getParent();
    }

    private String run(int exitCode, String... flags) {
        PrintStream usualOut = System.out;
        PrintStream usualErr = System.err;
        PrintStream out = new PrintStream(output, true, ISO_8859_1);
        output.reset();
        System.setOut(out);
        System.setErr(out);
        try {
            List<String> words = Stream.concat(Stream.of("top", "--by=user"), Stream.of(flags))
                    .toList();
            int code = new CommandLine(Commands.root("quoinctl"), "quoinctl", out, out).execute(words);
            assertThat(code).as(output.toString(ISO_8859_1)).isEqualTo(exitCode);
            return output.toString(ISO_8859_1);
        } finally {
            System.setOut(usualOut);
            System.setErr(usualErr);
        }
    }
}
