package dev.quoin.testkit.crash;

import java.util.stream.Stream;

/** The Linux system calls that change files or make them durable, with their numbers on x86-64 and AArch64. */
enum Syscall {
    WRITE(1, 64),
    PWRITE(18, 68),
    WRITEV(20, 66),
    PWRITEV(296, 70),
    PWRITEV2(328, 287),
    SENDFILE(40, 71),
    FSYNC(74, 82),
    FDATASYNC(75, 83),
    MSYNC(26, 227),
    SYNC(162, 81),
    SYNCFS(306, 267),
    FTRUNCATE(77, 46),
    RENAME(82, -1),
    RENAMEAT(264, 38),
    RENAMEAT2(316, 276),
    UNLINK(87, -1),
    UNLINKAT(263, 35),
    IO_SETUP(206, 0),
    IO_URING_SETUP(425, 425);

    /** The number on this machine, or -1 if the architecture lacks the call. */
    final int number;

    Syscall(int x86, int arm) {
        number = isX86() ? x86 : arm;
    }

    static boolean isX86() {
        return "amd64".equals(System.getProperty("os.arch"));
    }

    static Syscall of(int number) {
        return Stream.of(values())
                .filter(call -> call.number == number)
                .findFirst()
                .orElseThrow();
    }
}
