package dev.quoin.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuThrottlingTest {
    @TempDir
    Path root;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    @Test
    void readsTheLimitOfAParentGroupInVersion2() throws IOException {
        write("proc/self/cgroup", "0::/pod/container\n");
        write("sys/fs/cgroup/pod/container/cpu.stat", "usage_usec 9\nthrottled_usec 0\n");
        write("sys/fs/cgroup/pod/cpu.stat", "nr_throttled 7\nthrottled_usec 2500000\n");

        assertThat(CpuThrottling.millis(root)).isEqualTo(2500);
    }

    @Test
    void readsTheMountPointOfAContainerInVersion1() throws IOException {
        write("proc/self/cgroup", "3:cpuset:/\n2:cpu,cpuacct:/docker/abc\n");
        write("sys/fs/cgroup/cpu/cpu.stat", "throttled_time 3000000000\n");

        assertThat(CpuThrottling.millis(root)).isEqualTo(3000);
    }

    @Test
    void reportsNothingForAnUnreadableValue() throws IOException {
        write("proc/self/cgroup", "0::/\n");
        write("sys/fs/cgroup/cpu.stat", "throttled_usec unknown\n");

        assertThat(CpuThrottling.millis(root)).isZero();
    }

    @Test
    void reportsNothingWithoutCgroups() {
        assertThat(CpuThrottling.millis(root)).isZero();
    }
}
