package dev.quoin.tests.cluster;

import com.google.protobuf.ByteString;
import dev.quoin.tests.harness.Command;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests snapshot installation on a member whose volume is 2.5 times the size of the data. The member refuses the
 * snapshot while the volume has too little free space, and installs it once there is enough. Only root can create the
 * volume.
 *
 * <p>{@code -Dquoin.small.megabytes=1024} sets the data size, and {@code -Dquoin.small.backend=lmdb} selects the
 * backend.
 */
class SmallVolumeSnapshotIT {
    private static final int MEGABYTES = Integer.getInteger("quoin.small.megabytes", 200);
    private static final String BACKEND = System.getProperty("quoin.small.backend", "rocksdb");

    @TempDir
    Path directory;

    @Test
    void installsSnapshotWithoutThirdCopyOfTheData() throws IOException {
        Optional<LoopVolume> mounted = LoopVolume.mount(directory.resolve("m0"), MEGABYTES * 5 / 2);
        Assumptions.assumeTrue(mounted.isPresent(), LoopVolume.NOT_ALLOWED);
        try (LoopVolume volume = mounted.get();
                Members members = Members.initialMembers(directory, 3)
                        .each(spec -> spec.flag("--backend", BACKEND)
                                .flag("--snapshot-count", "10")
                                .flag("--snapshot-catchup-entries", "10")
                                .flag("--raft-segment-bytes", "1MiB"))) {
            Member small = members.get(0);
            small.spec().flag("--data-dir", volume.directory().resolve("data").toString());
            members.start();
            members.awaitRevision(fill(members.get(1)));
            small.stop();
            long revision = writeUntilLogsAreCompacted(members);

            Path ballast = volume.directory().resolve("ballast");
            long free = Files.getFileStore(volume.directory()).getUsableSpace();
            new Command(List.of("fallocate", "-l", Long.toString(free - (MEGABYTES / 2L << 20)), ballast.toString()))
                    .run("", Eventually.TIMEOUT)
                    .expectSuccess();
            small.launch();
            Eventually.until("a refusal for lack of space", () -> small.timesLogged("refused a snapshot") > 0);
            Files.delete(ballast);

            small.awaitReady(Eventually.TIMEOUT);
            members.requireEqualHashes(revision);
            Eventually.until("the member accepts writes again", () -> acceptsWrite(small));
        }
    }

    private static boolean acceptsWrite(Member member) {
        try (MemberClient client = member.client()) {
            return client.put("after", "snapshot") > 0;
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    private static long fill(Member member) {
        SplittableRandom random = new SplittableRandom(1);
        byte[] value = new byte[1 << 20];
        try (MemberClient client = member.client()) {
            for (int i = 0; i < MEGABYTES; i++) {
                random.nextBytes(value);
                client.put(ByteString.copyFromUtf8("large" + i), ByteString.copyFrom(value));
            }
            return client.revision();
        }
    }

    /**
     * Keeps writing until the running members have compacted away the log entries that the stopped member needs. The
     * leader sends a snapshot only after those entries are gone. Many writes are needed, because the log is compacted
     * only in whole segments.
     */
    private static long writeUntilLogsAreCompacted(Members members) {
        try (MemberClient client = members.leader().client()) {
            long missed = client.status().getRaftIndex() + 1;
            Eventually.until("the logs are compacted", () -> {
                client.put("filler", BulkData.noise(32 << 10));
                return members.up().stream().allMatch(member -> SnapshotCatchUpIT.firstIndexAtLeast(member) > missed);
            });
            return client.revision();
        }
    }
}
