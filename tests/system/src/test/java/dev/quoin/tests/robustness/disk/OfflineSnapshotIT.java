package dev.quoin.tests.robustness.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfflineSnapshotIT {
    @Test
    void failsIfTheLogCannotBeReplayedIntoTheScratchDirectory(@TempDir Path directory) throws IOException {
        Path data = directory.resolve("data");
        Path saved = directory.resolve("saved");
        try (Node node = NodeSpec.of(ServerProgram.underTest(), data).start();
                ApiClient client = node.client()) {
            assertThat(new Ledger(100).put(client, 10)).isNull();
            node.kill();
        }

        CommandResult result =
                save(saved, "--data-dir=" + data, "--scratch-dir=" + Files.createFile(directory.resolve("file")));

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.errors()).contains("cannot replay the log");
        assertThat(saved).doesNotExist();
    }

    @Test
    void takesNoLeftoverLogForTheCurrentOne(@TempDir Path directory) {
        Path data = directory.resolve("data");
        Path wal = directory.resolve("wal");
        NodeSpec member = NodeSpec.of(ServerProgram.underTest(), data);
        try (Node node = member.start()) {
            node.terminate();
        }
        new Command(List.of("cp", "-a", data + "/member/wal", wal.toString()))
                .run("", Duration.ofMinutes(1))
                .expectSuccess();
        try (Node node = member.flag("--wal-dir", wal.toString()).start();
                ApiClient client = node.client()) {
            assertThat(new Ledger(100).put(client, 10)).isNull();
            node.kill();
        }

        assertNeedsFlag(directory.resolve("saved"), "give the same --wal-dir", "--data-dir=" + data);
        assertThat(member.without("--wal-dir")
                        .command()
                        .run("", Duration.ofMinutes(1))
                        .exitCode())
                .isOne();
    }

    @Test
    @Tag("gate")
    void failsUnlessItHasReadTheWholeLog(@TempDir Path directory) throws IOException {
        String data = "--data-dir=" + directory.resolve("data");
        Path wal = directory.resolve("wal");
        Path saved = directory.resolve("saved");
        try (Node node = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                        .flag("--wal-dir", wal.toString())
                        .start();
                ApiClient client = node.client()) {
            for (int i = 1; i <= 20; i++) {
                PutRequest put = PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key-" + i + "-"))
                        .build();
                client.call(EtcdMethods.KV_PUT, put, PutResponse.class);
            }
            node.kill();
        }

        assertNeedsFlag(saved, "give the same --wal-dir", data);
        assertThat(save(saved, data, "--wal-dir=" + wal).expectSuccess().text()).contains("revision 21");

        Path diverged = Files.createFile(directory.resolve("data/member/store/diverged"));
        assertNeedsFlag(directory.resolve("diverged"), "has diverged", data, "--wal-dir=" + wal);
        Files.delete(diverged);
        // One byte after the rows marks the member's own floor.
        Path floors = Files.write(directory.resolve("data/member/floors"), new byte[65]);
        assertNeedsFlag(directory.resolve("rolled-back"), "was rolled back", data, "--wal-dir=" + wal);
        Files.delete(floors);

        try (Stream<Path> files = Files.list(wal)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, Files.readString(file, ISO_8859_1).replace("key-10-", "KEY-10-"), ISO_8859_1);
            }
        }
        assertNeedsFlag(directory.resolve("damaged"), "save another member", data, "--wal-dir=" + wal);
    }

    private static void assertNeedsFlag(Path file, String reason, String... flags) {
        CommandResult refused = save(file, flags);
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.errors()).contains(reason, "add --allow-incomplete");
        assertThat(file).doesNotExist();

        CommandResult salvaged = save(
                file,
                Stream.concat(Stream.of(flags), Stream.of("--allow-incomplete")).toArray(String[]::new));
        assertThat(salvaged.expectSuccess().errors()).contains("Warning", reason);
        assertThat(file).exists();
    }

    private static CommandResult save(Path file, String... flags) {
        String tool = ServerProgram.underTest()
                .executable()
                .resolveSibling("quoinutl")
                .toString();
        List<String> words = new ArrayList<>(List.of(tool, "snapshot", "save", file.toString()));
        words.addAll(List.of(flags));
        return new Command(words).run("", Duration.ofSeconds(60));
    }
}
