package dev.quoin.consensus.sharedlog.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.consensus.sharedlog.place.CheckpointFile;
import dev.quoin.consensus.sharedlog.place.LogKey;
import dev.quoin.testkit.host.SimDisk;
import dev.quoin.testkit.host.SimSealing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PlaceKeeperTest {
    private static final Path FOLDER = Path.of("/log");

    private final SimDisk disk = new SimDisk(new SplittableRandom(1));

    private CheckpointStore open() {
        return new CheckpointStore(
                new CheckpointFile(disk, FOLDER, new MemberIdentity(7, 2)), new LogKey(disk, FOLDER, 7), 0);
    }

    /** A member without the key would propose a new one and write records that the others cannot read. */
    @Test
    void refusesToStartWithoutKey() throws IOException {
        disk.createDirectories(FOLDER);
        disk.settle();
        disk.setSealing(new SimSealing(new SplittableRandom(1), true, "a"));
        CheckpointStore keeper = open();
        assertThat(keeper.takeKey(0, keeper.key().create())).isTrue();
        assertThat(open().key().isKnown()).isTrue();
        disk.delete(FOLDER.resolve("key"));
        assertThatThrownBy(this::open)
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining(FOLDER.resolve("key") + " is missing");
    }
}
