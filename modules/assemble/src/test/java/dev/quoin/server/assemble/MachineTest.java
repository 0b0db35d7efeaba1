package dev.quoin.server.assemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests architecture detection with the first bytes of real native files. */
class MachineTest {
    private static final byte[] ELF = {0x7f, 'E', 'L', 'F', 2, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 3, 0};
    private static final byte[] MACH = {(byte) 0xcf, (byte) 0xfa, (byte) 0xed, (byte) 0xfe, 12, 0, 0, 1};

    @TempDir
    private Path dir;

    @Test
    void detectsArchitectureFromElfHeader() throws IOException {
        assertThat(CpuArchitecture.of(file(ELF, 62, 0))).contains(CpuArchitecture.X86_64);
        assertThat(CpuArchitecture.of(file(ELF, 183, 0))).contains(CpuArchitecture.AARCH64);
    }

    @Test
    void ignoresUnsupportedPlatforms() throws IOException {
        assertThat(CpuArchitecture.of(file(ELF, 243, 0))).isEmpty();
        assertThat(CpuArchitecture.of(file(ELF, 62, 1))).isEmpty();
        assertThat(CpuArchitecture.of(file(MACH))).isEmpty();
        assertThat(CpuArchitecture.of(file(new byte[0]))).isEmpty();
    }

    @Test
    void upgradeKeepsArchitecture() throws IOException {
        javaHome("runtime", 183);
        Predecessor old = new Predecessor(dir);
        old.requireSameArchitecture(javaHome("arm", 183));
        Path other = javaHome("x86", 62);
        assertThatThrownBy(() -> old.requireSameArchitecture(other)).hasMessageContainingAll("aarch64", "--java");
    }

    private Path javaHome(String name, int code) throws IOException {
        Path home = dir.resolve(name);
        Files.move(
                file(ELF, code, 0),
                Files.createDirectories(home.resolve("lib/server")).resolve("libjvm.so"));
        return home;
    }

    private Path file(byte[] head, int... more) throws IOException {
        byte[] content = new byte[head.length + more.length];
        System.arraycopy(head, 0, content, 0, head.length);
        for (int i = 0; i < more.length; i++) {
            content[head.length + i] = (byte) more[i];
        }
        return Files.write(dir.resolve("library.so"), content);
    }
}
