package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.TinyStructures;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a rolling upgrade from earlier versions under write load and compactions. Upgraded members have
 * {@link TinyStructures}.
 *
 * <p>{@code -Dquoin.former=…} lists distributions built by {@code tests/system/former}, separated like {@code PATH}
 * entries. {@code -Dquoin.former.backends=…} selects the backends.
 */
@Tag("gate")
class UpgradeIT {
    static final List<Path> PREVIOUS = Arrays.stream(
                    System.getProperty("quoin.former", "").split(File.pathSeparator))
            .filter(text -> !text.isEmpty())
            .map(Path::of)
            .toList();
    private static final List<String> BACKENDS =
            List.of(System.getProperty("quoin.former.backends", "rocksdb").split(","));
    private static final int SIZE = 3;
    private static final int PUTS = 200;
    private static final int KEPT_REVISIONS = 50;

    /** After an upgrade, two compactions rule out orphaned versions, and the third one plans generations. */
    private static final int COMPACTIONS_BEFORE_GENERATIONS = 3;

    private static final int LOG_FORMAT_AT = 8;
    private static final int COMPRESSED_LOG = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    @Test
    void previousDistributionsExist() {
        Assumptions.assumeFalse(
                PREVIOUS.isEmpty(),
                "no former distribution: build one with tests/system/former, and name it with" + " -Dquoin.former");
        assertThat(PREVIOUS)
                .allSatisfy(path -> assertThat(path.resolve("bin/quoin")).isExecutable());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("cases")
    void rollingUpgradeLosesNoWrites(Path previous, String backend) {
        ServerProgram current = ServerProgram.underTest();
        BackupArchive archive = BackupArchive.in(directory);
        try (Members members = Members.initialMembers(directory, SIZE)
                        .each(spec ->
                                spec.program(ServerProgram.quoin(previous)).flag("--backend", backend))
                        .each(spec -> archive.enable(spec).flag("--backup-interval", "100ms"))
                        .start();
                Load load = Load.on(members, members.get(0).revision())) {
            Member last = members.get(SIZE - 1);
            for (Member member : members.all()) {
                if (member == last
                        && !TinyStructures.supportsGenerations(last.spec().ports())) {
                    requireNoGenerations(members.others(last), load);
                }
                // The next leader can continue the timeline only if it has applied its last write since it started.
                BackupArchive.awaitCurrent(members.leader().spec());
                replace(member, current, load);
                members.requireEqualHashes(member.revision());
            }
            discardGenerations(members, load);
            load.verify();
            BackupArchive.awaitCurrent(members.leader().spec());
            requireNoGap(archive);
        }
    }

    /** The last member could not open a snapshot with generations. */
    private static void requireNoGenerations(List<Member> upgraded, Load load) {
        for (int i = 0; i < COMPACTIONS_BEFORE_GENERATIONS; i++) {
            compact(upgraded.get(i % upgraded.size()), load);
        }
        assertThat(upgraded)
                .allSatisfy(member -> assertThat(member.generations()).isZero());
    }

    /** Compacts until all members have generations, and then past the first of them. */
    private static void discardGenerations(Members members, Load load) {
        Eventually.until("all members have generations", () -> {
            compact(members.get(0), load);
            return members.all().stream().allMatch(member -> member.generations() > 1);
        });
        for (Member member : members.all()) {
            compact(member, load);
            members.requireEqualHashes(member.revision());
            assertThat(TinyStructures.cacheHits(member.spec().ports())).isPositive();
        }
        members.all().forEach(load::verifyRetained);
    }

    private static void compact(Member through, Load load) {
        load.compact(through, KEPT_REVISIONS);
        load.awaitPuts(2 * KEPT_REVISIONS);
    }

    /** A newer storage engine can write files that the earlier one takes for damaged. Small files may not show that. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("cases")
    void downgradedMemberReadsItsStore(Path previous, String backend) {
        try (Members members = Members.initialMembers(directory, SIZE)
                .each(spec -> spec.flag("--backend", backend))
                .start()) {
            Member member = members.get(0);
            try (MemberClient client = member.client(TIMEOUT)) {
                for (int i = 0; i < 3 * PUTS; i++) {
                    client.put("%04d".formatted(i % (2 * PUTS)).repeat(100), "value".repeat(100));
                }
            }
            restart(member, ServerProgram.quoin(previous));
            members.requireEqualHashes(member.revision());
        }
    }

    /**
     * A cluster keeps the first rules until all of its founders have started. 60597e31 also kept the first log format.
     */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("cases")
    void upgradesClusterWhoseThirdFounderNeverStarted(Path previous, String backend) {
        ServerProgram current = ServerProgram.underTest();
        try (Members members = Members.initialMembers(directory, SIZE)
                .each(spec -> spec.program(ServerProgram.quoin(previous)).flag("--backend", backend))) {
            List<Member> started = members.all().subList(0, 2);
            started.forEach(Member::launch);
            started.forEach(Member::awaitReady);
            putText(members.get(0));
            assertThat(newestLogFormat(members.get(0)))
                    .isEqualTo(previous.toString().contains("60597e31") ? 1 : COMPRESSED_LOG);

            for (Member member : started) {
                restart(member, current);
                putText(member);
            }
            assertThat(newestLogFormat(members.get(0))).isEqualTo(COMPRESSED_LOG);
            members.get(2).spec().program(current);
            members.get(2).start();

            for (Member member : members.all()) {
                Eventually.until(
                        member + " raises the rules",
                        () -> member.node().log().soFar().stream()
                                .anyMatch(line -> line.contains("set the version of the state machine")));
            }
            members.requireEqualHashes(members.get(0).revision());
        }
    }

    private static void restart(Member member, ServerProgram as) {
        member.stop();
        member.spec().program(as);
        member.start();
    }

    /** Writes more than the size at which a member closes an uncompressed segment. */
    private static void putText(Member member) {
        try (MemberClient client = member.client(TIMEOUT)) {
            Eventually.until("the cluster has a leader", member::readsLinearizably);
            for (int i = 0; i < 6; i++) {
                client.put(ByteString.copyFromUtf8("text"), ByteString.copyFromUtf8("text".repeat(250_000)));
            }
        }
    }

    private static int newestLogFormat(Member member) {
        try (Stream<Path> files = Files.list(member.spec().dataDir().resolve("member/wal"))) {
            Path newest = files.filter(file -> file.toString().endsWith(".log"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            try (InputStream header = Files.newInputStream(newest)) {
                return header.readNBytes(LOG_FORMAT_AT + 1)[LOG_FORMAT_AT];
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A gap would show as a second timeline, or as a second row of the first. */
    private static void requireNoGap(BackupArchive archive) {
        String list = archive.run("quoinutl", "backup", "list").expectSuccess().text();
        assertThat(list.lines().filter(line -> line.matches(".*[0-9]{8}T[0-9]{6}Z-.*")))
                .as(list)
                .hasSize(1);
        archive.run("quoinutl", "backup", "verify").expectSuccess();
    }

    private static void replace(Member member, ServerProgram by, Load load) {
        load.gap("upgrade of " + member);
        member.stop();
        load.awaitGapEnd();
        load.awaitPuts(PUTS);
        TinyStructures.enable(member.spec().program(by));
        member.start();
        load.awaitPuts(PUTS);
    }

    static Stream<Arguments> cases() {
        return PREVIOUS.stream().flatMap(previous -> BACKENDS.stream().map(backend -> Arguments.of(previous, backend)));
    }
}
