package dev.quoin.backend.lmdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests a system with 16 KiB pages, by reporting that size to the LMDB library only. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class LmdbLargePagesTest {
    private static final String SHIM = """
            #define _GNU_SOURCE
            #include <dlfcn.h>
            #include <stdio.h>
            #include <string.h>
            #include <unistd.h>
            long sysconf(int name) {
                Dl_info caller;
                if (name == _SC_PAGESIZE && dladdr(__builtin_return_address(0), &caller)
                        && strstr(caller.dli_fname, "lmdb")) {
                    fputs("reported 16 KiB", stderr);
                    return 16384;
                }
                return ((long (*)(int)) dlsym(RTLD_NEXT, "sysconf"))(name);
            }
            """;

    @Test
    void createsAndReopensStore(@TempDir Path build, @TempDir Path store) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/cc")), "needs a C compiler");
        Path source = Files.writeString(build.resolve("pages.c"), SHIM);
        String library = build.resolve("pages.so").toString();
        run(new ProcessBuilder("/usr/bin/cc", "-shared", "-fPIC", "-o", library, source.toString(), "-ldl"));
        ProcessBuilder opening = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                LmdbFewAddressesTest.Opening.class.getName(),
                store.toString());
        opening.environment().put("LD_PRELOAD", library);
        assertThat(run(opening)).contains("reported 16 KiB");
        run(opening);
    }

    private static String run(ProcessBuilder command) throws Exception {
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
