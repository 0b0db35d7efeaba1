package dev.quoin.core.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.testkit.host.SimHost;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a damaged quota file is ignored and replaced. */
class QuotaFileTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ignoresDamageAtEachOffset(boolean truncates) throws IOException {
        Disk disk = SimHost.alone(1).disk();
        disk.createDirectories(Path.of("/member"));
        Path path = Path.of("/member/quota");
        for (int offset = 0; offset < 13; offset++) {
            new QuotaFile(disk, path).update(1000, 1001);
            assertThat(new QuotaFile(disk, path).isExceededBy(1001)).isTrue();
            try (DiskFile file = disk.open(path)) {
                if (truncates) {
                    file.setSize(offset);
                } else {
                    file.write(ByteBuffer.wrap(new byte[] {2}), offset);
                }
            }
            assertThat(new QuotaFile(disk, path).isExceededBy(Long.MAX_VALUE)).isFalse();
        }
    }
}
