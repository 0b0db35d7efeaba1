package dev.quoin.server.assemble;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** A CPU architecture that Quoin supports on Linux. */
enum CpuArchitecture {
    X86_64(62, "/lib64/ld-linux-x86-64.so.2"),
    AARCH64(183, "/lib/ld-linux-aarch64.so.1");

    private static final byte[] MAGIC = {0x7f, 'E', 'L', 'F'};

    /** Offset of the 2-byte architecture code in an ELF header. */
    private static final int CODE_AT = 18;

    private final int code;
    private final String linker;

    CpuArchitecture(int code, String linker) {
        this.code = code;
        this.linker = linker;
    }

    /** Returns the architecture of a native file, or empty if its operating system or CPU is unsupported. */
    static Optional<CpuArchitecture> of(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] head = in.readNBytes(CODE_AT + 2);
            if (head.length < CODE_AT + 2 || !Arrays.equals(head, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
                return Optional.empty();
            }
            int code = Byte.toUnsignedInt(head[CODE_AT]) | (Byte.toUnsignedInt(head[CODE_AT + 1]) << 8);
            return Arrays.stream(values())
                    .filter(machine -> machine.code == code)
                    .findFirst();
        }
    }

    /** Returns the architecture of a Java installation, or empty if it is not for Linux. */
    static Optional<CpuArchitecture> ofJava(Path home) throws IOException {
        Path library = home.resolve("lib/server/libjvm.so");
        return Files.exists(library) ? of(library) : Optional.empty();
    }

    /** Returns the path of the dynamic linker, which must exist for programs of this architecture to start. */
    String linker() {
        return linker;
    }

    /** Returns the name that {@code uname -m} prints. */
    @Override
    public String toString() {
        return this == X86_64 ? "x86_64" : "aarch64";
    }
}
