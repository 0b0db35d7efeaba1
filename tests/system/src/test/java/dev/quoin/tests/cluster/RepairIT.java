package dev.quoin.tests.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.ServerProgram;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code --auto-repair} with real processes and files. The test acts only as a service manager would: it restarts
 * a member that exits after a fatal error.
 *
 * <ul>
 *   <li>{@code -Dquoin.repair.damage=wipe,log,store,value} selects the kinds of damage.
 *   <li>{@code -Dquoin.repair.bar=3000} limits the longest pause of writes, in milliseconds. This is the default if the
 *       kinds of damage are given, and 0 disables the check.
 * </ul>
 */
@Tag("gate")
class RepairIT {
    private static final String DAMAGE = System.getProperty("quoin.repair.damage", "log,value");
    private static final boolean LONG_FORM = System.getProperty("quoin.repair.damage") != null;
    private static final Duration MAX_PAUSE = Duration.ofMillis(Long.getLong("quoin.repair.bar", LONG_FORM ? 3000 : 0));
    private static final int FATAL_EXIT = 3;
    private static final String CANARY = "canary-value";

    @TempDir
    Path directory;

    @BeforeAll
    static void requireRaft() {
        ServerProgram program = ServerProgram.underTest();
        assumeTrue(program.isQuoin() && !program.sharedLog(), "automatic repair needs Quoin's Raft");
    }

    @Test
    void returnsToThreeVotersUnderLoad() throws IOException {
        try (Members members = repairing().start()) {
            long revision = putCanary(members);
            try (Load load = Load.on(members, revision)) {
                for (String damage : DAMAGE.split(",")) {
                    load.awaitPuts(200);
                    damageAndAwaitRepair(members, load, damage);
                }
                load.awaitPuts(200);
                load.verify();
            }
        }
    }

    private static void damageAndAwaitRepair(Members members, Load load, String damage) throws IOException {
        Member victim = members.leader();
        long oldId = victim.id();
        load.gap(damage);
        if (damage.equals("wipe")) {
            victim.kill();
        } else {
            victim.stop();
        }
        load.awaitGapEnd();
        switch (damage) {
            case "wipe" -> victim.wipe();
            case "log" -> flipBytes(victim, "member/wal", ".log");
            case "store" -> flipBytes(victim, "member/store", ".sst");
            case "value" -> changeCanary(victim);
            default -> throw new IllegalArgumentException("unknown damage " + damage);
        }
        long begun = System.nanoTime();
        victim.launch();
        Eventually.until(victim + " is repaired after damage to its " + damage, () -> {
            if (!victim.node().isAlive()) {
                assertThat(victim.node().exitCode()).as(victim.node().logTail()).isEqualTo(FATAL_EXIT);
                victim.launch();
            }
            return isReplacedVoter(victim, oldId);
        });
        System.out.printf(
                "%s: repaired in %d ms, longest pause of writes %d ms%n",
                damage,
                (System.nanoTime() - begun) / 1_000_000,
                load.longestPause().toMillis());
        if (MAX_PAUSE.isPositive()) {
            assertThat(load.longestPause()).isLessThan(MAX_PAUSE);
        }
        victim.resume();
        try (MemberClient client = victim.client()) {
            assertThat(client.get("canary", false)).isEqualTo(CANARY);
            assertThat(client.members()).hasSize(3).noneMatch(member -> member.getIsLearner());
        }
        if (!damage.equals("wipe")) {
            assertThat(victim.spec().dataDir().resolve("damaged-1/member/identity"))
                    .isRegularFile();
        }
    }

    @Test
    void leavesLastCopyAloneAndNamesProcedure() throws IOException {
        Path keys = writeKey("keys", 1);
        try (Members members = repairing()
                .each(spec -> spec.flag("--encryption-key-file", keys.toString()))
                .start()) {
            putCanary(members);
            Member survivor = members.leader();
            long id = survivor.id();
            List<Member> wiped = members.others(survivor);
            wiped.forEach(Member::kill);
            for (Member member : wiped) {
                member.wipe();
                member.launch();
            }
            for (Member member : wiped) {
                member.node()
                        .log()
                        .awaitLine(line -> line.contains("Recover from quorum loss"), Eventually.TIMEOUT, "the advice");
                assertThat(member.spec().dataDir().resolve("member/identity")).doesNotExist();
                assertThat(member.node().terminate()).isEqualTo(143);
            }
            assertThat(survivor.id()).isEqualTo(id);
            assertThat(survivor.timesLogged("repair a member")).isZero();
            try (MemberClient client = survivor.client()) {
                assertThat(client.get("canary", true)).isEqualTo(CANARY);
            }

            survivor.stop();
            assertExitsWithoutRepair(
                    survivor, "--encryption-key-file", writeKey("other", 2).toString(), "a different key");
            assertExitsWithoutRepair(survivor, "--backend", "lmdb", "was written with --backend=rocksdb");
        }
    }

    private static void assertExitsWithoutRepair(Member member, String flag, String value, String error) {
        member.spec().flag(flag, value);
        member.launch();
        assertThat(member.node().log().toEnd(Eventually.TIMEOUT).getLast()).contains(error);
        assertThat(member.spec().dataDir().resolve("member/damaged")).doesNotExist();
        assertThat(member.spec().dataDir().resolve("damaged-1")).doesNotExist();
    }

    private Members repairing() {
        return Members.initialMembers(directory, 3)
                .each(spec -> spec.flag("--auto-repair", "true")
                        .flag("--auto-repair-attempts", "10")
                        .flag("--corrupt-check-time", "2s"));
    }

    private Path writeKey(String name, int firstByte) throws IOException {
        byte[] key = new byte[32];
        key[0] = (byte) firstByte;
        // Only the owner can read a temporary file.
        return Files.writeString(
                Files.createTempFile(directory, name, ""),
                "key " + Base64.getEncoder().encodeToString(key) + "\n");
    }

    static long putCanary(Members members) {
        try (MemberClient client = members.leader().client()) {
            long revision = client.put("canary", CANARY);
            members.awaitRevision(revision);
            return revision;
        }
    }

    private static boolean isReplacedVoter(Member member, long oldId) {
        if (member.timesLogged("joining the cluster with an empty data directory") == 0) {
            return false;
        }
        try (MemberClient client = member.client(Duration.ofSeconds(5))) {
            // A learner refuses this request.
            return client.members().stream().noneMatch(listed -> listed.getID() == oldId);
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    /** Flips a byte near the start of each file, where it is neither in a header nor in a torn tail. */
    private static void flipBytes(Member member, String subdirectory, String suffix) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(member.spec().dataDir().resolve(subdirectory))) {
            files = all.filter(path -> path.toString().endsWith(suffix)).toList();
        }
        assertThat(files).isNotEmpty();
        for (Path path : files) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                file.seek(200);
                int value = file.read();
                file.seek(200);
                file.write(~value);
            }
        }
    }

    /** Changes a value and leaves valid checksums, by way of etcd's database format, which has none for values. */
    static void changeCanary(Member member) throws IOException {
        ServerProgram quoin = member.spec().program();
        MemberConverter converter = new MemberConverter("3.7");
        converter.replace(member, new ServerProgram(ServerProgram.Kind.ETCD, Path.of("etcd")));
        Path database = member.spec().dataDir().resolve("member/snap/db");
        String content = Files.readString(database, ISO_8859_1);
        assertThat(content.contains(CANARY)).isTrue();
        Files.writeString(database, content.replace(CANARY, "canary-VALUE"), ISO_8859_1);
        converter.replace(member, quoin);
    }
}
