package dev.quoin.tests.simulated.monitoring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.DiskFile;
import dev.quoin.api.internal.CostSlot;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.check.CheckListRequest;
import dev.quoin.protocol.check.CheckListResponse;
import dev.quoin.protocol.check.CheckResult;
import dev.quoin.protocol.check.CheckResult.Severity;
import dev.quoin.protocol.cost.CostListRequest;
import dev.quoin.protocol.cost.CostListResponse;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.testkit.host.SimDisk;
import dev.quoin.testkit.host.SimSealing;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the cost table and the record of a crash survive the end of a process. */
class SavedCostsTest {
    private static final Path COSTS = Path.of("/member/costs");
    private static final Path PROCESS = Path.of("/member/process");

    private final SimulatedCluster cluster = new SimulatedCluster(1, ClusterOptions.DEFAULT);
    private Machine member;
    private SimDisk disk;

    @BeforeEach
    void start() {
        cluster.keepsEvidence = true;
        member = cluster.start().leader();
        disk = member.data.host.disk();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -3_600_000})
    void servesTheMinutesBeforeACrashWithRisingNumbers(long clockStep) throws IOException {
        writeForAMinute("/first/");
        member.put("/last/key", "v").response();
        cluster.run(Duration.ofSeconds(11));

        member.data.host.skewWallClock(clockStep);
        restart();
        writeForAMinute("/later/");
        restart();

        assertThat(prefixes()).containsExactly("/first/", "/last/", "/later/");
        assertThat(minutes()).extracting(CostMinute::getNumber).isSorted().doesNotHaveDuplicates();
        assertThat(minutes().stream().map(CostMinute::getProcessStartMillis).distinct())
                .hasSize(3);
    }

    @Test
    void reportsACrashForSomeTime() throws IOException {
        assertThat(crash().getSeverity()).isEqualTo(Severity.OK);

        restart();

        assertThat(crash().getSummary()).isEqualTo("Member m0 crashed or was killed.");
        cluster.run(Duration.ofMinutes(10));
        assertThat(crash().getSeverity()).isEqualTo(Severity.OK);
    }

    @Test
    void namesTheCauseOfACrash() throws IOException {
        await(member.node()::recordFatalError);
        await(member.node()::recordStop);
        restart();
        assertThat(crash().getSummary()).contains("fatal error");

        try (DiskFile file = disk.open(PROCESS)) {
            file.write(ByteBuffer.wrap(new byte[] {'M'}), file.size());
        }
        restart();
        assertThat(crash().getSummary()).contains("out of memory");

        restart();
        assertThat(crash().getSummary()).contains("killed");
    }

    @Test
    void startThatStopsBeforeItsFirstCheckKeepsTheCrash() throws IOException {
        member.restart();
        cluster.run(Duration.ofMillis(200));
        await(member.node()::recordStop);
        restart();

        assertThat(crash().getSummary()).contains("crashed");
    }

    @Test
    void cleanStopKeepsTheUnfinishedMinuteAndIsNoCrash() throws IOException {
        member.put("/last/key", "v").response();
        await(member.node()::recordStop);

        restart();

        assertThat(prefixes()).containsExactly("/last/");
        assertThat(crash().getSeverity()).isEqualTo(Severity.OK);
    }

    @Test
    void idleMemberWritesNothingEvenWhileACheckFails() {
        restart();
        writeForAMinute("/app/");
        List<Path> written = new ArrayList<>();
        disk.inject((operation, path) -> {
            if (operation.mutates() && (path.equals(COSTS) || path.equals(PROCESS))) {
                written.add(path);
            }
        });

        cluster.run(Duration.ofMinutes(20));

        assertThat(written).isEmpty();
    }

    @Test
    void fileIsBounded() throws IOException {
        for (int minute = 0; minute < 130; minute++) {
            writeForAMinute("/m" + minute + "/");
        }

        restart();

        assertThat(disk.content(COSTS).length).isLessThanOrEqualTo(CostSlot.SLOTS * CostSlot.BYTES);
        assertThat(prefixes()).contains("/m12/", "/m129/").doesNotContain("/m8/");
    }

    @Test
    void damageLosesOnlyTheAffectedMinute() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 30; round++) {
            for (String prefix : List.of("/a", "/b", "/c")) {
                writeForAMinute(prefix + round + "/");
            }
            List<String> before = prefixes();
            int slot = random.nextInt(disk.content(COSTS).length / CostSlot.BYTES);
            disk.flipBit(COSTS, 8L * slot * CostSlot.BYTES + random.nextInt(8 * (round < 15 ? 11 : 60)));
            disk.flipBit(PROCESS, random.nextInt(8 * 14));

            restart();

            assertThat(prefixes()).as("round %d", round).isSubsetOf(before).hasSizeGreaterThan(before.size() - 2);
            assertThat(crash().getSeverity()).isEqualTo(Severity.OK);
        }
    }

    @Test
    void failingOrHungDiskOnlyLosesMinutes() throws IOException {
        disk.inject((operation, path) -> {
            if (path.equals(COSTS)) {
                throw new IOException("No space left on device");
            }
        });
        writeForAMinute("/full/");
        disk.heal();
        Runnable resume = member.process().suspend("cost-file"::equals);
        for (int minute = 0; minute < 20; minute++) {
            writeForAMinute("/hung/");
        }
        resume.run();
        writeForAMinute("/healed/");
        assertThat(prefixes()).contains("/full/", "/hung/", "/healed/");

        restart();

        assertThat(prefixes()).contains("/healed/").doesNotContain("/full/");
    }

    @Test
    void followsTheEncryptionOfTheMember() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        writeForAMinute("/plain/");
        assertThat(new String(disk.content(COSTS), ISO_8859_1)).contains("/plain/");

        disk.setSealing(new SimSealing(random, true, "old"));
        restart();
        writeForAMinute("/secret/");
        assertThat(new String(disk.content(COSTS), ISO_8859_1)).doesNotContain("/plain/", "/secret/");

        disk.setSealing(new SimSealing(random, true, "new", "old"));
        restart();
        disk.setSealing(new SimSealing(random, false, "new"));
        restart();

        assertThat(prefixes()).containsExactly("/plain/", "/secret/");
        assertThat(new String(disk.content(COSTS), ISO_8859_1)).contains("/plain/", "/secret/");
    }

    private void await(Consumer<Runnable> action) {
        AtomicBoolean isDone = new AtomicBoolean();
        action.accept(() -> isDone.set(true));
        cluster.runUntil("the record is written", isDone::get);
    }

    private void restart() {
        member.restart();
        member.awaitReady();
        cluster.run(Duration.ofSeconds(2));
    }

    private void writeForAMinute(String prefix) {
        member.put(prefix + "key", "v").response();
        cluster.run(Duration.ofMinutes(1));
    }

    private CheckResult crash() throws IOException {
        cluster.run(Duration.ofSeconds(2));
        return CheckListResponse.parseFrom(member.call(EtcdMethods.CHECKS_LIST, CheckListRequest.getDefaultInstance())
                        .response())
                .getResultsList()
                .stream()
                .filter(result -> result.getId().equals("CRASH"))
                .findFirst()
                .orElseThrow();
    }

    private List<CostMinute> minutes() throws IOException {
        return CostListResponse.parseFrom(member.call(EtcdMethods.COSTS_LIST, CostListRequest.getDefaultInstance())
                        .response())
                .getMinutesList();
    }

    private List<String> prefixes() throws IOException {
        return minutes().stream()
                .flatMap(minute -> minute.getRowsList().stream())
                .filter(row -> row.getMethod().equals("Put"))
                .map(row -> row.getPrefix().toStringUtf8())
                .toList();
    }
}
