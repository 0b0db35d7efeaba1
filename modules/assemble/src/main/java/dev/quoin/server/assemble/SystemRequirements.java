package dev.quoin.server.assemble;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records the system requirements of the bundled runtime, so that the launcher can tell the user which requirement is
 * not met. The required glibc version is recorded only if it is newer than the oldest version in common use.
 */
record SystemRequirements(Path home) {
    private static final Pattern GLIBC = Pattern.compile("GLIBC_2\\.(\\d{1,3})");
    private static final int BASELINE_GLIBC_MINOR = 28;

    void write(CpuArchitecture machine) throws IOException {
        int minMinorVersion = 0;
        for (Path library : NativeLibraries.in(home.resolve("runtime"))) {
            Matcher versions = GLIBC.matcher(Files.readString(library, StandardCharsets.ISO_8859_1));
            while (versions.find()) {
                minMinorVersion = Math.max(minMinorVersion, Integer.parseInt(versions.group(1)));
            }
        }
        String glibc = minMinorVersion > BASELINE_GLIBC_MINOR ? " 2." + minMinorVersion : "";
        Files.write(home.resolve("lib/machine"), List.of(machine + " " + machine.linker() + glibc));
    }
}
