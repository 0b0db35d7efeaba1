package dev.quoin.benchmarks.upkeep;

import dev.quoin.benchmarks.http2.BlockingCall;
import dev.quoin.benchmarks.server.ServerEnvironment;
import dev.quoin.benchmarks.server.ServerHome;
import dev.quoin.benchmarks.server.ServerProcess;
import dev.quoin.benchmarks.server.ServerSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** A snapshot file, which the operator's programs save and restore. */
record SnapshotFile(Path path) {
    private static final Duration POLL = Duration.ofMillis(20);

    /** The flags of a member that decide what a restore writes. */
    private static final Pattern RESTORE_FLAGS = Pattern.compile(
            "--(name|data-dir|initial-cluster|initial-advertise-peer-urls|backend|plugin-dir|encryption-key-[a-z]+)=");

    static Path restorer(ServerSpec server) {
        return server.tool("quoinutl", "etcdutl")
                .orElseThrow(() -> new IllegalArgumentException(
                        "the row restore needs quoinutl or etcdutl beside " + server.executable()));
    }

    void save(Path client, ServerHome source) throws IOException, InterruptedException {
        // The client's resources are not the server's.
        run(client, "save", source.clientFlags(), new Meter());
    }

    /** Creates the data directory of a cluster with one member. */
    void restore(ServerHome target, Meter meter) throws IOException, InterruptedException {
        List<String> flags = target.command(0).stream()
                .filter(flag -> RESTORE_FLAGS.matcher(flag).lookingAt())
                .toList();
        run(restorer(target.spec()), "restore", flags, meter);
    }

    /** Checks the SHA-256 at the end of the file. */
    void verify() throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] buffer = new byte[1 << 16];
            for (long left = Files.size(path) - digest.getDigestLength(); left > 0; left -= buffer.length) {
                digest.update(buffer, 0, in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length)));
            }
            if (!Arrays.equals(digest.digest(), in.readAllBytes())) {
                throw new IOException("the snapshot file has a wrong SHA-256");
            }
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private void run(Path program, String verb, List<String> flags, Meter meter)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString(), "snapshot", verb, path.toString()));
        command.addAll(flags);
        Path log = path.resolveSibling(verb + ".log");
        Process process = ServerEnvironment.isolate(new ProcessBuilder(command))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Thread atExit = new Thread(process::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(atExit);
        try {
            meter.add(process.pid());
            long begun = System.nanoTime();
            while (!process.waitFor(POLL)) {
                meter.sample();
                if (System.nanoTime() - begun > BlockingCall.LIMIT.toNanos()) {
                    throw new IOException("snapshot " + verb + " does not end" + ServerProcess.lastLine(log));
                }
            }
            if (process.exitValue() != 0) {
                throw new IOException("snapshot " + verb + " failed" + ServerProcess.lastLine(log));
            }
        } finally {
            process.destroyForcibly();
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
    }
}
